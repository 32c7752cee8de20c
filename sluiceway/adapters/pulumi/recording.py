"""What differs between two runs of Pulumi. Only the recorder loads this."""

from sluiceway.adapters.recording import AnyOrder, Fixed, Numbered, RecordingRules

RULES = RecordingRules(
    constants=["04da6b54-80e4-46f7-96ec-b56ff0331ba9"],  # "not known yet"
    stand_ins=[
        Fixed("sequence", r'^\{"sequence":(\d+)', text="0"),
        Fixed("epoch", r'"timestamp":(\d+)', text="0"),
        Fixed("seconds", r'"durationSeconds":(\d+)', text="0"),
        Fixed("duration", r'^    "duration": (\d+)', text="0"),
        Fixed("seed", r'"seed": "([^"]+)"'),
        # Places in the language host's source, by a path from the project: they depend on where both lie.
        Fixed("stack-trace", r'"stackTrace": (\[[^\]]*\])', text="[]"),
        Fixed("position", r'"sourcePosition": "([^"]+)"'),
        Fixed("holder", r"created by (\S+@\S+) \(pid", text="someone@somewhere"),
        Fixed("pid", r"\(pid (\d+)\)", text="1"),
        Fixed("since", r"\(pid \d+\) at (\S+)", text="00:00:00Z"),  # the adapter reads it
        Fixed("time", r"\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z"),
        Fixed("ciphertext", r'"ciphertext": "(v1:[^"]+)"'),
        Numbered("id", r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b"),
    ],
    order=[
        AnyOrder(command="preview", stream="stdout", items=r'^    "(?:steps|diagnostics)": '),
        # The events of one resource keep their order, and so do the lines that a program prints.
        AnyOrder(
            stream="stdout",
            lines=r'^\{"sequence":\d+,"timestamp":\d+,"(?:res\w+|diagnostic)Event"',
            group=r'"urn":"((?:[^"\\]|\\.)*)"|"severity":"((?!debug)[^"]+)"',
        ),
    ],
    # The directories that a program names are listed in any order.
    unordered_commands=[r"^git .* ls-files "],
)
