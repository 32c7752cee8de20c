"""``sluiceway resolve``: turns ticks into deployment records.

``command`` reads the ticks, ``review`` decides which of them count, and ``batch`` opens a record
for each that can be deployed now. ``by_rule`` does the same for the rows that need no tick.
"""
