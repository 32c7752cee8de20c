"""The deploy, which applies a saved plan.

``deploy`` lists the steps: ``apply``, ``waiting``, ``read_back`` and ``prune``. ``webhooks``
retries while an admission webhook is still starting.
"""
