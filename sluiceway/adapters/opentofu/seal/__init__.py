"""Decides what the approval of a plan covers.

If the plan states everything that a deploy does, its values are enough. Otherwise the approval
covers the code, and the variables, data sources and objects that the unstated parts read. We follow
references only to leave out what differs between jobs, such as credentials or a timestamp.

``approval`` collects the inputs, and ``file_use`` the paths. ``analysis`` traces the code behind the
plan with ``values`` and ``outputs``. ``caveats`` and ``lifetime`` tell the reviewer the limits.
"""
