"""The client on the stand-in without sockets or waiting, and jobs that die or are overtaken at a request."""

import json
from collections.abc import Callable
from dataclasses import dataclass, field
from urllib.parse import urlencode

from sluiceway.dashboard.github import GitHub, connect
from sluiceway.dashboard.github.api import Api, Clock
from sluiceway.dashboard.github.endpoint import Token
from sluiceway.dashboard.github.http import NoResponse, Request, Response
from tests.dashboard.github.standin import state
from tests.dashboard.github.standin.faults import Fault
from tests.dashboard.github.standin.server import TOKEN, GitHubServer


class StandInClock(Clock):
    """The stand-in's clock as the client's: waiting moves it, and takes no time. ``waits`` keeps what was waited."""

    def __init__(self, clock: state.Clock | None = None) -> None:
        self._clock = clock or state.Clock()
        self.waits: list[float] = []

    def now(self) -> float:
        return self._clock.at.timestamp()

    def sleep(self, seconds: float) -> None:
        self.waits.append(seconds)
        self._clock.advance(seconds=seconds)

    def jitter(self, seconds: float) -> float:
        return seconds


class Died(BaseException):
    """The job's machine is gone; nothing of ours runs any more."""


@dataclass
class InProcess:
    """A transport that calls the stand-in. ``before`` and ``after`` happen at a request, counted from 1."""

    server: GitHubServer
    token: str = field(default=TOKEN, repr=False)
    before: dict[int, Callable[[], None]] = field(default_factory=dict)
    after: dict[int, Callable[[], None]] = field(default_factory=dict)
    count: int = 0

    def __call__(self, request: Request) -> Response | NoResponse:
        number = self.count = self.count + 1
        self.before.pop(number, list)()
        response = self._send(request)
        self.after.pop(number, list)()
        return response

    def _send(self, request: Request) -> Response | NoResponse:
        target = "/graphql" if request.path is None else f"{request.path}?{urlencode(request.parameters)}"
        body = None if request.body is None else json.dumps(request.body)
        reply, fault = self.server.answer(request.verb, target, self.token, body, request.etag)
        if reply is None:
            return NoResponse("the connection failed", sent=True)
        if fault is Fault.NONSENSE:
            return NoResponse("the response is not JSON", sent=True)
        return Response(reply.status, reply.headers, json.loads(reply.text) if reply.text else None)

    def client(self, clock: StandInClock | None = None) -> GitHub:
        """Return a client that sends through this."""
        api = Api(self, clock or StandInClock(self.server.state.clock), Token(self.token).mask)
        return GitHub(api, self.server.state.name)


def over_http(server: GitHubServer, clock: StandInClock | None = None, **environment: str) -> GitHub:
    """Return the client as a job has it, with PyGithub, on a stand-in that listens."""
    clock = clock or StandInClock(server.state.clock)
    return connect({**server.environment(), **environment}, pacing=0, clock=clock)
