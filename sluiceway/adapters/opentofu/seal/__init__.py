"""Decides what the approval of a plan covers.

If the plan states everything that a deploy does, its values are enough. Otherwise the approval
covers all inputs of the plan: code, variables, data sources and files. We follow references in the
code only to leave out what differs between jobs, such as credentials. What we can't follow counts.

``approval`` is the entry point. ``analysis`` traces the code behind the plan, ``values``,
``outputs`` and ``files`` collect inputs, and ``caveats`` describes the limits to the reviewer.
"""
