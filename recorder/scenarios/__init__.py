"""Scenario files: what they hold, their mistakes, and how their steps are played."""
