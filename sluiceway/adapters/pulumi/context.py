"""The project, config and state of a stack, which all of its previews share."""

from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.json_trees import as_mapping
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.output.state import Config, State
from sluiceway.adapters.pulumi.project.project_file import (
    Project,
    read_bytes_or_empty,
    read_settings,
)
from sluiceway.processes import Outcome


@dataclass(frozen=True, slots=True)
class StackContext:
    """Everything that is known about a stack apart from its steps."""

    project: Project
    config: Config
    state: State
    stack_file: Path
    config_file: Path | None = None
    """The private copy of ``stack_file``, if it has no key or the stack has ``set``."""
    _decrypted_exports: list[Outcome] = field(default_factory=list, repr=False)

    def export_decrypted(self, workplace: Workplace) -> Outcome:
        """Print the state with its secrets, unless an earlier preview has done that."""
        if not self._decrypted_exports:
            outcome = workplace.runner.run(commands.export(workplace, decrypted=True))
            self._decrypted_exports.append(outcome)
        return self._decrypted_exports[0]

    def find_config_keys_in_files(self) -> set[str]:
        """Return the config keys of the files and of ``set``, and not of an ESC environment."""
        files = [self.stack_file, self.project.file]
        if self.config_file:
            files.append(self.config_file)
        parsed_keys: set[str] = set()
        for file in files:
            parsed_keys.update(as_mapping(read_settings(file).get("config")))
        # Searching the text also finds keys that come from a YAML merge.
        text = b"".join(map(read_bytes_or_empty, files)).decode("utf-8", "replace")

        keys = set()
        for key in self.config.values:
            # aws:config:region is an older spelling of aws:region.
            spellings = (key, key.replace(":", ":config:", 1))
            if any(spelling in parsed_keys or spelling in text for spelling in spellings):
                keys.add(key)
        return keys
