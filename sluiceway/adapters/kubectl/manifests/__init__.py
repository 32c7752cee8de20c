"""The files of a stack, read and joined into the one YAML stream that kubectl is given: the *set*."""
