"""One item, until a scenario writes its own program."""

from shelf import change, item

item("lamp", text=change("off", "on"))
