"""What is known of a stack besides its previews."""

from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.json_trees import as_mapping, get_child
from sluiceway.adapters.pulumi.output.state import Config, State
from sluiceway.adapters.pulumi.project.project_file import Project, content_of, read_mapping


@dataclass(frozen=True, slots=True)
class Context:
    """The project, config and state of a stack. ``config_file`` is the private copy of ``stack_file``, if any."""

    project: Project
    config: Config
    state: State
    stack_file: Path
    config_file: Path | None = None

    @property
    def keys_in_files(self) -> set[str]:
        """The keys of the config that the stack file or the project file names, as opposed to an ESC environment."""
        files = (self.stack_file, self.project.file)
        written = b"".join(map(content_of, files)).decode("utf-8", "replace")
        parsed = {
            key for file in files for key in as_mapping(get_child(read_mapping(file), "config"))
        }
        # `aws:config:region` is an older spelling of `aws:region`. The search in the text finds merged keys too.
        return {
            key
            for key in self.config.values
            if any(
                spelling in parsed or spelling in written
                for spelling in (key, key.replace(":", ":config:", 1))
            )
        }
