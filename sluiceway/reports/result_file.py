"""Describes the JSON file that a dashboard command writes with ``--result``.

The dashboard builds the file from these types. ``sluiceway schema result`` prints their JSON
Schema, so users read the docstrings and descriptions.
"""

from typing import Annotated, Any, Literal, NotRequired

from typing_extensions import TypedDict

from sluiceway.reports.json_schema import Doc, generate_schema

Command = Literal[
    "scan", "resolve", "apply", "settle", "auto", "pr-preview", "pr-comment", "check-github"
]
DeploymentOutcome = Literal[
    "queued", "waiting", "deployed", "in-sync", "moved", "refused", "failed", "error"
]

_StackId = Annotated[str, Doc("A stack's id. It is opaque: never split it.")]
_Count = Annotated[int, Doc("How many stacks.", minimum=0)]
_Message = Annotated[str, Doc("A message for the user.")]
_Login = Annotated[str, Doc("The user's GitHub login.")]
_RecordId = Annotated[int, Doc("The id of the deployment record.", minimum=1)]


class CountsDocument(TypedDict):
    """The number of dashboard rows in each state."""

    deploying: _Count
    queued: _Count
    pending: _Count
    drift: _Count
    waiting: NotRequired[_Count]
    previewFailed: _Count
    inSync: _Count


class DeploymentDocument(TypedDict):
    """A deployment record that the command created, deployed or closed."""

    deployment: _RecordId
    stack: _StackId
    hash: Annotated[str, Doc("What was approved.", pattern="^[0-9a-f]{16}$")]
    ticker: Annotated[str, Doc("The user's GitHub login. Empty for a deploy by rule.")]
    byRule: NotRequired[Annotated[Literal[True], Doc("autoDeploy approved it.")]]
    outcome: Annotated[
        DeploymentOutcome,
        Doc(
            "queued: an apply job follows. waiting: it waits for other stacks. "
            "error: the run died. Any other value is how the deploy ended."
        ),
    ]
    note: NotRequired[_Message]


class RefusalDocument(TypedDict):
    """A tick that was refused, and why. Its box was cleared."""

    stack: _StackId
    ticker: NotRequired[_Login]
    why: _Message


class GoDocument(TypedDict):
    """One apply job: ``sluiceway apply --deployment-id``."""

    deployment: _RecordId
    stack: _StackId
    environment: NotRequired[
        Annotated[
            str,
            Doc(
                "The stack's GitHub environment, or sluiceway by default. "
                "Its protection rules apply only to a job that names it."
            ),
        ]
    ]


class ResultDocument(TypedDict):
    """The result of one dashboard command."""

    version: Annotated[Literal[1], Doc("The format's version.")]
    command: Annotated[Command, Doc("The command.")]
    outcome: Annotated[Literal["ok", "failed"], Doc("ok: the exit code is 0.")]
    dashboardUrl: NotRequired[Annotated[str, Doc("The URL of the dashboard issue.")]]
    commentUrl: NotRequired[Annotated[str, Doc("The URL of the comment on a pull request.")]]
    counts: NotRequired[CountsDocument]
    deployments: Annotated[
        list[DeploymentDocument], Doc("In the order in which they were handled.")
    ]
    refused: Annotated[list[RefusalDocument], Doc("The ticks that were refused.")]
    matrix: Annotated[list[GoDocument], Doc("The deployments that apply jobs must run.")]
    rescan: Annotated[
        bool, Doc("A scan is due: its box is ticked, a row is missing, or a tick waits for one.")
    ]
    problems: Annotated[list[_Message], Doc("Reasons for a failed outcome that no row shows.")]


def result_schema() -> dict[str, Any]:
    title = "What a dashboard command writes with --result, version 1"
    return generate_schema(ResultDocument, title)
