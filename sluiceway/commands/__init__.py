"""One module for each command, and what they share: arguments, output, progress, errors."""
