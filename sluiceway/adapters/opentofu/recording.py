"""Declares what varies between two runs of OpenTofu or Terraform. Only the recorder loads this."""

from dataclasses import replace

from sluiceway.adapters.opentofu.tools import TERRAGRUNT, TOOLS, Tool
from sluiceway.adapters.recording import AnyOrder, Fixed, Numbered, RecordingRules


def build_recording_rules(tool: Tool) -> RecordingRules:
    return RecordingRules(
        program=tool.program,
        stand_ins=[
            Fixed("time", r'"@?timestamp":"([^"]+)"'),
            # The error about a locked state says when and by whom it was locked.
            Fixed("time", r"Created: +(\d{4}-[^\\\n]+)"),
            Fixed("who", r"Who: +([^\\\n]+)"),
            Fixed("serial", r'"serial": ?([1-9]\d*)', text="1"),
            Fixed("seconds", r'"elapsed_seconds":(\d+)', text="0"),
            Fixed("took", r"(?:after|\[) ?((?:\d+m)?\d+s)\b"),
            Numbered("id", r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b"),
            # A lock file has the checksum of a test provider, which differs between builds.
            Numbered("checksum", r'"h1:([\w+/]{43}=)"'),
            Numbered("deposed", r'(?:"deposed":"|deposed object )([0-9a-f]{8})\b'),
        ],
        # The tools work on objects concurrently, so these parts of the output have no fixed order.
        order=[
            AnyOrder(stream="stdout", lines=r'"type":"(?:planned_change|resource_drift)"'),
            AnyOrder(stream="stdout", lines=r'"type":"diagnostic"'),
            AnyOrder(stream="stdout", lines=r'"hook":', group=r'"addr":"((?:[^"\\]|\\.)*)"'),
            AnyOrder(command=r"^\w+ show", items=r'"relevant_attributes":'),
        ],
        state_files=["**/*.tfstate", "**/.*.tfstate.lock.info"],
    )


def build_terragrunt_rules() -> RecordingRules:
    rules = build_recording_rules(TOOLS["opentofu"])
    # Terragrunt names a working directory by two hashes of local paths.
    hashes = Numbered("hash", r'(?<=["/])([\w-]{27}/[\w-]{27})(?![\w-])', text="unit-{n}/source")
    # For a unit that gets credentials, `capture` prints the whole environment.
    search_path = Fixed("search-path", r'"PATH": "([^"]+)"')
    return replace(rules, program=TERRAGRUNT, stand_ins=[hashes, search_path, *rules.stand_ins])
