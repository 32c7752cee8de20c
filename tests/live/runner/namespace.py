"""A network namespace with loopback only. act runs nowhere else: by itself it opens a socket to the internet.

``python -m tests.live.runner.namespace COMMAND...`` is what runs first in one: it brings loopback up.
"""

import fcntl
import os
import socket
import struct
import subprocess
import sys

_GET_FLAGS, _SET_FLAGS, _UP = 0x8913, 0x8914, 0x1  # SIOCGIFFLAGS, SIOCSIFFLAGS, IFF_UP: a bare machine has no `ip`


def inside(*command: str) -> list[str]:
    """Return the command line that runs ``command`` in a new namespace; all that it started ends with it."""
    own = ["--map-root-user", "--net", "--pid", "--mount-proc", "--fork", "--kill-child"]
    # A shell is the first process: it collects those whose parents have gone.
    return ["unshare", *own, "sh", "-c", '"$@"; exit', "-", sys.executable, "-m", __name__, *command]


def why_none() -> str:
    """Return why this machine makes no such namespace; empty where it does."""
    try:
        done = subprocess.run(inside("true"), capture_output=True, text=True, timeout=60, check=False)
    except OSError as error:
        return f"unshare: {error.strerror}"
    return (done.stderr.strip() or "unshare failed").splitlines()[-1] if done.returncode else ""


def is_cut_off() -> bool:
    """Tell whether no interface but loopback is up. A kernel may put tunnels that are down into each namespace."""
    with socket.socket() as probe:
        flags = {name: _flags(probe, name) for _index, name in socket.if_nameindex()}
    return [name for name, found in flags.items() if found & _UP] == ["lo"]


def _flags(probe: socket.socket, name: str) -> int:
    return struct.unpack("16sH22x", fcntl.ioctl(probe, _GET_FLAGS, struct.pack("16s24x", name.encode())))[1]


if __name__ == "__main__":
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, _SET_FLAGS, struct.pack("16sH22x", b"lo", _UP))
    os.execvp(sys.argv[1], sys.argv[1:])  # noqa: S606 - the caller's own command
