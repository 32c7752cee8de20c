"""Decides how much of the tool's output the job log gets.

The tools quote values in their errors, and a secret loses its sensitive mark on the way there.
``report`` decides for each diagnostic whether it could quote a secret that is not masked. It uses
``subjects`` to find the code behind the diagnostic, and ``secret_lookup`` to ask the tool what is
secret. ``redaction`` shortens such a diagnostic, and ``writer`` masks and writes the result.
"""
