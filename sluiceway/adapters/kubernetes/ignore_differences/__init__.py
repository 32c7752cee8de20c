"""The option ``ignoreDifferences``, with which a stack leaves some fields to others.

The usual example is ``spec.replicas`` of a Deployment that an autoscaler manages. An ignored field
is set when its object is created. After that it is neither compared nor overwritten.
"""
