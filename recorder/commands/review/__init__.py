"""``sluiceway-recorder review``: the working tree's recordings against git's index, one change at a time.

``pairs`` finds what differs, ``hunks`` says where, ``causes`` finds what follows in the snapshot, ``changes`` groups
equal hunks, ``showing`` prints them, and ``decisions`` stages recordings or puts them back.
"""
