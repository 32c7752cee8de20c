"""The recording rules for Pulumi: what differs between two runs. Only the recorder loads this."""

from sluiceway.adapters.recording import AnyOrder, Fixed, Numbered, RecordingRules

RULES = RecordingRules(
    # Pulumi's marker for an unknown value only looks like an id.
    constants=["04da6b54-80e4-46f7-96ec-b56ff0331ba9"],
    stand_ins=[
        Fixed("sequence", r'^\{"sequence":(\d+)', text="0"),
        Fixed("epoch", r'"timestamp":(\d+)', text="0"),
        Fixed("seconds", r'"durationSeconds":(\d+)', text="0"),
        Fixed("duration", r'^    "duration": (\d+)', text="0"),
        Fixed("seed", r'"seed": "([^"]+)"'),
        # Positions in the language host's source depend on where it is installed.
        Fixed("stack-trace", r'"stackTrace": (\[[^\]]*\])', text="[]"),
        Fixed("position", r'"sourcePosition": "([^"]+)"'),
        Fixed("holder", r"created by (\S+@\S+) \(pid", text="someone@somewhere"),
        Fixed("pid", r"\(pid (\d+)\)", text="1"),
        # The adapter parses this time, so it keeps its form.
        Fixed("since", r"\(pid \d+\) at (\S+)", text="00:00:00Z"),
        Fixed("time", r"\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z"),
        Fixed("ciphertext", r'"ciphertext": "(v1:[^"]+)"'),
        # `set` encrypts its secrets anew. Those in a scenario's own stack files stay as they are.
        Fixed("secure", r'\bsecure"?: "?(v1:[\w+/=:]+)'),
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
)
