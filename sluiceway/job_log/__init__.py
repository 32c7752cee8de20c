"""What a tool may say in a job's log: no known value, no terminal escape, no workflow command."""
