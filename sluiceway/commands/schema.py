"""``sluiceway schema``: prints JSON Schemas, for editors and for programs that read our JSON."""

import json

from sluiceway.commands.arguments import Exit, SchemaName
from sluiceway.commands.output import Output

# ruff: noqa: PLC0415 - each schema imports only its own models


def run(output: Output, name: SchemaName) -> int:
    output.text(json.dumps(_load_schema(name), indent=2, ensure_ascii=False) + "\n")
    return Exit.DONE


def _load_schema(name: SchemaName) -> dict[str, object]:
    if name is SchemaName.OUTPUT:
        from sluiceway.reports.schema import output_schema

        return output_schema()

    if name is SchemaName.RESULT:
        from sluiceway.reports.result_file import result_schema

        return result_schema()

    from sluiceway.config.schema import json_schema

    return json_schema()
