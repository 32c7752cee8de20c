"""The deployment records that lock a stack during a deploy, and the rules for who may deploy."""
