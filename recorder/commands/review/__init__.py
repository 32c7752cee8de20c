"""``sluiceway-recorder review`` compares recordings with git's index, one change at a time.

Recording again often changes many files in the same way. A *hunk* is one difference in one
recording, and a *change* is all hunks with the same text, so that the user reads it only once.

``pairs`` loads the old and new version of each recording, ``hunks`` and ``text_diff`` compare them,
``causes`` finds the snapshot lines that each hunk causes, and ``changes`` groups the hunks.
``dialogue`` asks the user, ``formatting`` renders the output, and ``decisions`` stages or restores
the files.
"""
