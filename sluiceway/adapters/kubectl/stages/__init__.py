"""Applies a set in stages if it brings what its own objects need, such as a Namespace or a CRD.

The cluster can't dry-run an object before its ``dependencies`` exist. So ``split`` *defers* it: the
preview uses ``validation`` and a ``forecast`` instead, and the deploy ``checks`` that forecast.
"""
