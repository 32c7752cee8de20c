"""Why a tool failed, read from its stderr without letting a value out: what kubectl and helm share of that."""
