"""``sluiceway check-github``: tests the dashboard's assumptions about GitHub."""
