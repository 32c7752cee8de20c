"""``sluiceway check-github``: tests the dashboard's assumptions against a real GitHub.

``probe`` runs the checks, and ``command`` reports them.
"""
