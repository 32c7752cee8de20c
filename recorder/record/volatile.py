"""Detects values that another run or machine would print differently."""

import re
import time
from collections.abc import Iterator

# Parts of the advice for adapter authors.
DECLARE = "Declare in the adapter's recording_rules():"
STAND_IN = "a stand-in (Numbered for an id, Fixed for a time or a duration)"
ITEMS = """AnyOrder(items='"key":') with the key of the array or object"""

_JSON_KEY = re.compile(r'"[\w@-]{1,30}"(?=:)')

_TIME_FORMATS = (
    # ISO 8601 and Go's log format. The build date of a tool is constant.
    r"(?<!\"buildDate\": \")(?<!\d)\d{4}([-/])\d\d\1\d\d[T ]\d\d:\d\d:\d\d",
    # Helm's status: Jan  2 15:04:05 2006.
    r"\b[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4}\b",
    # The label of a Helm release's Secret, in seconds since the epoch.
    r"\bmodifiedAt\\?[\"']?: ?\\?[\"']?\d",
)

_PATTERNS = {
    "a uid": re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"),
    "a time": re.compile("|".join(_TIME_FORMATS)),
    "a resource version": re.compile(r'\bresourceVersion\\?"?: \\?"\d+'),
    "a temporary directory": re.compile(
        r"\b(?:LIVE-|MERGED-|tmpcharts-|existing-values|new-values)\d{4,}"
    ),
    "a crash": re.compile(r"(?m)^goroutine \d+ \[|^panic: |\[signal SIG[A-Z]+"),
    "a port": re.compile(r"(?:127\.0\.0\.1|localhost|\[::1\]):\d+"),
    "a cluster address": re.compile(r"\b10\.96\.(?!0\.0\b)\d+\.\d+\b"),
    "a log prefix": re.compile(r"(?m)^[IWEF]\d{4} \d\d:\d\d:\d\d"),
    "a path of a machine": re.compile(
        r"(?<![\w.<>/-])/(?:tmp|home|root|Users|private|var/folders)/"
    ),
    "a token": re.compile(r"\beyJ[\w-]{8,}\.|\bBearer [\w.-]{8,}|-----BEGIN "),
}


def find(
    text: str, *, scenario_text: str = "", now: float | None = None
) -> Iterator[tuple[int, str]]:
    """Yield the offset and a description of each volatile value, but never the value itself.

    A value that appears in ``scenario_text`` is a constant. If ``now`` is given, times shortly
    before it are found in further formats.
    """
    patterns = dict(_PATTERNS)
    if now is not None:
        patterns["a time of the recording"] = _recent_time_pattern(now)

    for description, pattern in patterns.items():
        for match in pattern.finditer(text):
            if match[0] not in scenario_text:
                yield match.start(), description


def describe_position(text: str, offset: int) -> str:
    """Return the line number of ``offset``, with the preceding JSON key or else the column."""
    lines = text[:offset].split("\n")
    keys = _JSON_KEY.findall(lines[-1])
    if keys:
        return f"line {len(lines)}, after {keys[-1]}"
    return f"line {len(lines)}, column {len(lines[-1]) + 1}"


def _recent_time_pattern(now: float) -> re.Pattern[str]:
    """Return a pattern for the date, time of day and epoch seconds of the last minute.

    Comparing two takes does not reveal such values, because both often print the same one.
    """
    alternatives = []
    for moment in (now, now - 60):
        date = time.strftime("%Y[-/]%m[-/]%d", time.gmtime(moment))
        minute = time.strftime("%H:%M", time.gmtime(moment))
        alternatives += [rf"{date}\b", rf"(?<!T){minute}:\d\d", rf"{int(moment) // 100}\d\d"]
    return re.compile(rf"(?<!\d)(?:{'|'.join(alternatives)})(?!\d)")
