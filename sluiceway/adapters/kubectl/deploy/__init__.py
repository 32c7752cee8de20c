"""The deploy: applies a saved plan."""
