"""Stories on the real tools in which the code and the world move between an approval and its deploy."""
