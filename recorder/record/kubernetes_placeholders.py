"""The built-in placeholders for values that differ between two runs of kubectl or Helm.

Values are numbered by their first appearance, so equal values stay equal within a recording. A
placeholder has the type of the value that it replaces (a port stays a number), so that the output
parses as it did before.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from datetime import UTC, datetime
from functools import partial

from recorder.record.pace import Timeline

DRY_RUN_ADDRESS = "10.96.0.0"
"""The clusterIP that a dry run gives a new Service. It is the same in every run, so it stays."""

_RANDOM_NODE_PORTS = range(30086, 32768)
"""The range from which the API server picks node ports at random."""

_NODE_PORT_PLACEHOLDER_BASE = 40000
"""Placeholders count up from here, outside the range that a Service can use."""

# Timestamps that are removed.
_DIFF_HEADER_TIME = re.compile(
    r"(?m)^((?:---|\+\+\+) [^\t\n]+)\t\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)? [-+]\d{4}$"
)
_KLOG_PREFIX = re.compile(r"(?m)^([IWEF])\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ (?=\S+:\d+\])")
_PLUGIN_LOG_PREFIX = re.compile(r"(?m)^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d (?=\S)")

# Timestamps that are replaced.
_ISO_TIME = re.compile(r"\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[-+]\d\d:\d\d)")
_HELM_TIME = re.compile(
    r"\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) [A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4}\b"
)
_MODIFIED_AT = re.compile(r"(?P<key>\bmodifiedAt\\?[\"']?: ?\\?[\"'])(?P<value>\d+)(?=\\?[\"'])")
_CHART_FILE_TIME = re.compile(rf'(modtime":"){_ISO_TIME.pattern}')
"""Helm 4 prints this for each file of the chart in a release's JSON."""

# Values that are recognised by their key once, and then replaced wherever they appear.
_UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_UID = re.compile(rf"\buid\\?[\"']?: ?\\?[\"']?({_UUID})\b")
_CLUSTER_IP = re.compile(r'\bclusterIP"?: ?"?(\d+(?:\.\d+){3})\b')

# Values that are replaced only after their key.
_RESOURCE_VERSION = re.compile(
    r"(?P<key>\bresourceVersion\\?[\"']?: ?\\?[\"'])(?P<value>\d+)(?=\\?[\"'])"
)
_TEMP_DIRECTORY = re.compile(
    r"(?P<key><tmp>/(?:LIVE-|MERGED-|existing-values|new-values)|\btmpcharts-)(?P<value>\d+)",
)
_LOOPBACK_PORT = re.compile(r"(?P<key>(?:127\.0\.0\.1|localhost|\[::1\]):)(?P<value>\d+)\b")
_CA_CERTIFICATE = re.compile(r'(?P<key>"ca\.crt": ?")(?P<value>-----BEGIN CERTIFICATE-----[^"]*)')
"""Each cluster has its own certificate, in the ConfigMap whose uid is the key of the seals."""

_NODE_PORT = re.compile(
    r'(?P<key>\b(?:n|healthCheckN)odePort(?:\\?"?|",\s+"change": "\w+",\s+"oldValue"): ?)'
    r"(?P<value>\d{5})\b"
)
"""A node port in an object, or as a changed field in the JSON of Helm's diff plugin."""


class KubernetesPlaceholders:
    """The placeholders of one recording.

    ``texts`` are all texts of the recording. A node port that appears in ``scenario_text`` was
    chosen by the scenario's author and is not replaced.
    """

    def __init__(self, timeline: Timeline, texts: Iterable[str], scenario_text: str = "") -> None:
        self._timeline = timeline
        self._scenario_numbers = set(re.findall(r"\d+", scenario_text))
        self._numbers_by_kind: dict[str, dict[str, int]] = defaultdict(dict)
        self._kinds_by_id = _find_ids(texts)

        self._id_pattern = None
        if self._kinds_by_id:
            # A name may contain a uid (job-<uid>), but an address must not be part of a longer one.
            alternatives = "|".join(map(re.escape, self._kinds_by_id))
            self._id_pattern = re.compile(rf"(?<![0-9a-f.])(?:{alternatives})(?![0-9a-f]|\.\d)")

    def replace(self, text: str) -> str:
        """Return ``text`` with placeholders. Call this for a recording's texts in their order."""
        text = _DIFF_HEADER_TIME.sub(r"\1", text)
        text = _PLUGIN_LOG_PREFIX.sub("", text)
        text = _KLOG_PREFIX.sub(r"\1 ", text)

        text = _CHART_FILE_TIME.sub(r"\1<file-time>", text)
        text = _ISO_TIME.sub(self._replace_iso_time, text)
        text = _HELM_TIME.sub(self._replace_helm_time, text)
        text = _MODIFIED_AT.sub(self._replace_modified_at, text)

        if self._id_pattern is not None:
            text = self._id_pattern.sub(self._replace_id, text)

        text = _RESOURCE_VERSION.sub(partial(self._replace_value, "resource-version"), text)
        text = _CA_CERTIFICATE.sub(partial(self._replace_value, "certificate"), text)
        text = _TEMP_DIRECTORY.sub(self._replace_temp_directory, text)
        text = _NODE_PORT.sub(self._replace_node_port, text)
        return _LOOPBACK_PORT.sub(partial(self._replace_value, "port"), text)

    def _replace_iso_time(self, match: re.Match[str]) -> str:
        return self._time_placeholder(datetime.fromisoformat(match[0])) or match[0]

    def _replace_helm_time(self, match: re.Match[str]) -> str:
        # Recorded processes run in UTC.
        moment = datetime.strptime(f"{match[0]} +0000", "%a %b %d %H:%M:%S %Y %z")
        return self._time_placeholder(moment) or match[0]

    def _replace_modified_at(self, match: re.Match[str]) -> str:
        moment = datetime.fromtimestamp(int(match["value"]), UTC)
        return match["key"] + (self._time_placeholder(moment) or match["value"])

    def _time_placeholder(self, moment: datetime) -> str | None:
        """Return None for a time before the cluster was created, which is a constant."""
        step_number = self._timeline.step_at(moment.timestamp())
        return None if step_number is None else f"<time-step-{step_number}>"

    def _replace_id(self, match: re.Match[str]) -> str:
        kind = self._kinds_by_id[match[0]]
        return f"<{kind}-{self._number(kind, match[0])}>"

    def _replace_value(self, kind: str, match: re.Match[str]) -> str:
        return f"{match['key']}<{kind}-{self._number(kind, match['value'])}>"

    def _replace_temp_directory(self, match: re.Match[str]) -> str:
        return f"{match['key']}{self._number('temporary', match['value'])}"

    def _replace_node_port(self, match: re.Match[str]) -> str:
        port = match["value"]
        if int(port) not in _RANDOM_NODE_PORTS or port in self._scenario_numbers:
            return match[0]
        return f"{match['key']}{_NODE_PORT_PLACEHOLDER_BASE + self._number('node-port', port)}"

    def _number(self, kind: str, value: str) -> int:
        numbers = self._numbers_by_kind[kind]
        return numbers.setdefault(value, len(numbers) + 1)


def _find_ids(texts: Iterable[str]) -> dict[str, str]:
    """Map each uid and cluster IP in ``texts`` to the name of its placeholder."""
    kinds_by_id = {}
    for text in texts:
        for uid in _UID.findall(text):
            kinds_by_id[uid] = "uid"
        for address in _CLUSTER_IP.findall(text):
            if address != DRY_RUN_ADDRESS:
                kinds_by_id[address] = "cluster-ip"
    return kinds_by_id
