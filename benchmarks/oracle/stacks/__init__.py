"""Random stacks of each tool: their code, and how to deploy, read and change them without Sluiceway."""
