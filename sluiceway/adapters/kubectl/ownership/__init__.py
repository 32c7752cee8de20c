"""Works out from the managed fields who owns what, which ``kubectl diff`` does not show.

``claims`` finds the other owners of an object's changing fields. From those, ``drift`` derives
drift and conflicts, and ``takeover`` the objects that someone else deployed first. ``leftovers``
covers fields that don't change. ``forced_apply`` and ``former_deployers`` run before and after an
apply.
"""
