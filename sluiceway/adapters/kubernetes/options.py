"""The option that kubectl and Helm stacks share."""

from typing import Annotated, ClassVar

from pydantic import AfterValidator, Field

from sluiceway.adapters.kubernetes import rules
from sluiceway.adapters.options import Maybe, Misfits, Namespace, Options, Text, text_of

Kind = Annotated[str, text_of("[A-Z][A-Za-z0-9-]*", "one kind as a manifest writes it, such as `Deployment`")]
Group = Annotated[str, text_of("[a-z0-9.-]*", "an API group without a version, such as `apps`; leave it out for any")]
FieldPath = Annotated[str, Text(rules.path, r"[^/.].*")]


class IgnoredFields(Options):
    """Fields of some objects that the stack leaves to others."""

    fits: ClassVar[Misfits | None] = rules.misfits

    kind: Kind = Field(description="The kind of the objects.", examples=["Deployment"])
    group: Maybe[Group] = Field(
        default=None, description='Their API group, `""` for the core group. Without it any.', examples=["apps"]
    )
    name: Maybe[Annotated[str, text_of(r"[^/\u0000-\u001f]+", "the name of an object, without its namespace")]] = Field(
        default=None, description="Their name, in which `*` stands for any run of characters. Without it any."
    )
    namespace: Maybe[Namespace] = Field(default=None, description="Their namespace. Without it any.")
    paths: Annotated[list[FieldPath], AfterValidator(rules.paths)] = Field(
        description="The fields, as a row prints them; `*` stands for any index, or a run of characters in one key.",
        examples=[["spec.replicas"], ["webhooks[*].clientConfig.caBundle"]],
        json_schema_extra={"minItems": 1},
    )


IgnoreDifferences = Annotated[
    list[IgnoredFields],
    Field(
        description=(
            "Fields that the stack leaves to others, such as an autoscaler: no change, no drift, and no deploy resets "
            "them. An object that is created gets the code's value."
        ),
    ),
]
