"""What must not stand in a recording: anything that another run, or another machine, would print differently."""

import re
import time
from collections.abc import Iterator

DECLARE = "Declare in the adapter's recording_rules():"
STAND_IN = "a stand-in (Numbered for an id, Fixed for a time or a duration)"
ITEMS = """AnyOrder(items='"key":') with the key of the array or object"""

_KEY = re.compile(r'"[\w@-]{1,30}"(?=:)')
_KINDS = {
    "a uid": r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}",
    "a time": r"(?<!\"buildDate\": \")(?<!\d)\d{4}([-/])\d\d\1\d\d[T ]\d\d:\d\d:\d\d"
    r"|\b[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4}\b"
    r"|\bmodifiedAt\\?[\"']?: ?\\?[\"']?\d",
    "a resource version": r'\bresourceVersion\\?"?: \\?"\d+',
    "a temporary directory": r"\b(?:LIVE-|MERGED-|tmpcharts-|existing-values|new-values)\d{4,}",
    "a crash": r"(?m)^goroutine \d+ \[|^panic: |\[signal SIG[A-Z]+",
    "a port": r"(?:127\.0\.0\.1|localhost|\[::1\]):\d+",
    "a cluster address": r"\b10\.96\.(?!0\.0\b)\d+\.\d+\b",
    "a log prefix": r"(?m)^[IWEF]\d{4} \d\d:\d\d:\d\d",
    "a path of a machine": r"(?<![\w.<>/-])/(?:tmp|home|root|Users|private|var/folders)/",
    "a token": r"\beyJ[\w-]{8,}\.|\bBearer [\w.-]{8,}|-----BEGIN ",
}
_PATTERNS = {what: re.compile(pattern) for what, pattern in _KINDS.items()}


def find(text: str, *, stated: str = "", now: float | None = None) -> Iterator[tuple[int, str]]:
    """Yield the offset and the kind of each volatile thing in ``text``, never the thing itself.

    What the manifests state themselves (it occurs in ``stated``) is constant. ``now`` is when it was printed.
    """
    clock = {} if now is None else {"a time of the recording": _clock(now)}
    for what, pattern in (_PATTERNS | clock).items():
        for found in pattern.finditer(text):
            if found[0] not in stated:
                yield found.start(), what


def _clock(now: float) -> re.Pattern[str]:
    """Return the pattern of a date, time of day or epoch shortly before ``now``: two takes may well agree on those."""
    forms = []
    for moment in (now, now - 60):
        date, minute = time.strftime("%Y[-/]%m[-/]%d %H:%M", time.gmtime(moment)).split()
        forms += [rf"{date}\b", rf"(?<!T){minute}:\d\d", rf"{int(moment) // 100}\d\d"]
    return re.compile(rf"(?<!\d)(?:{'|'.join(forms)})(?!\d)")


def position(text: str, offset: int) -> str:
    """Return the line of ``offset``, with the JSON key before it or else its column."""
    lines = text[:offset].split("\n")
    keys = _KEY.findall(lines[-1])
    return f"line {len(lines)}, " + (
        f"after {keys[-1]}" if keys else f"column {len(lines[-1]) + 1}"
    )
