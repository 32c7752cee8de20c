"""A component that holds items, as a team's own abstraction would."""

import pulumi


def item(name: str, text: object, **options: object) -> pulumi.CustomResource:
    """Put an item on the shelf."""
    properties = {"text": text, "revision": None}
    return pulumi.CustomResource("shelf:index:Item", name, properties, pulumi.ResourceOptions(**options))


desk = pulumi.ComponentResource("team:index:Desk", "desk")
lamp = item("lamp", "CANARY-lamp-text", parent=desk)
desk.register_outputs({})
