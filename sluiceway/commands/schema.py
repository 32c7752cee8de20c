"""``sluiceway schema``: JSON Schemas, for editors and for programs that read our JSON."""

import json

from sluiceway.commands.arguments import Exit, SchemaName
from sluiceway.commands.output import Output


def run(output: Output, which: SchemaName) -> int:
    """Print the schema."""
    output.text(json.dumps(_schema(which), indent=2, ensure_ascii=False) + "\n")
    return Exit.DONE


def _schema(which: SchemaName) -> dict[str, object]:
    if which is SchemaName.OUTPUT:
        from sluiceway.reports.schema import output_schema  # noqa: PLC0415 - only for this one

        return output_schema()
    if which is SchemaName.RESULT:
        from sluiceway.reports.result_file import result_schema  # noqa: PLC0415 - only for this one

        return result_schema()
    from sluiceway.config.schema import json_schema  # noqa: PLC0415 - only for this one

    return json_schema()
