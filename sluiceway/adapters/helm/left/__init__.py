"""Fields that a stack leaves to others (``ignoreDifferences``)."""
