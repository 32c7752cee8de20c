"""Stands in for ``docker compose``: runs each container's own command as a process, with its port and volumes mapped.

The first argument is the engine's directory. A file ``fail`` there makes ``up`` fail half way, ``slow`` a pull hang.
"""

import argparse
import shutil
import subprocess
import sys
import time
from pathlib import Path

from recorder.clusters import identity


def up(name: str, file: Path, project: Path) -> None:
    # The other verbs start much faster without these.
    import yaml  # noqa: PLC0415

    from recorder import tools  # noqa: PLC0415
    from recorder.clusters.local import find_free_port  # noqa: PLC0415

    service = yaml.safe_load(file.read_bytes())["services"][name]
    host, published, inner = service["ports"][0].split(":")
    assert (host, published) == ("127.0.0.1", "")
    port = str(find_free_port())
    mapped = {"0.0.0.0": host, inner: port}  # noqa: S104 # inside of the container
    for source, target, _ in (volume.split(":") for volume in service.get("volumes", ())):
        mapped[target] = str((file.parent / source).resolve(strict=True))
    # The image `registry` has a command of its own; crane plays it.
    words = service.get("command", ["registry", "serve", "--address=0.0.0.0:5000"])
    for old, new in mapped.items():
        assert any(old in word for word in words)
        words = [word.replace(old, new) for word in words]
    argv = [tools.need("crane").path, *words] if words[0] == "registry" else [sys.executable, *words[1:]]
    process = subprocess.Popen(argv, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
    project.mkdir(exist_ok=True)
    identity.write_identities(
        project / "running", {**identity.read_identities(project / "running"), name: identity.identify(process.pid)}
    )
    (project / f"{name}-{inner}").write_text(f"{host}:{port}\n")


def main() -> None:
    parser = argparse.ArgumentParser(allow_abbrev=False)
    parser.add_argument("engine", type=Path)
    parser.add_argument("plugin", choices=["compose"])
    parser.add_argument("-f", type=Path)
    parser.add_argument("-p")
    parser.add_argument("verb", choices=["pull", "up", "port", "down"])
    parser.add_argument("rest", nargs=argparse.REMAINDER)
    asked = parser.parse_args()
    assert asked.f.is_file()
    project, names = asked.engine / asked.p, [word for word in asked.rest if not word.startswith("-")]
    with (asked.engine / "calls").open("a") as calls:
        print(asked.verb, *names, file=calls)
    if asked.verb == "pull" and (asked.engine / "slow").exists():
        time.sleep(60)
    elif asked.verb == "up":
        for name in names:
            up(name, asked.f, project)
            if (asked.engine / "fail").exists():
                sys.exit("no space left on device")
    elif asked.verb == "port":
        sys.stdout.write((project / "-".join(names)).read_text())
    elif asked.verb == "down":
        assert all(identity.terminate(process) for process in identity.read_identities(project / "running").values())
        shutil.rmtree(project, ignore_errors=True)


def script(engine: Path) -> str:
    """Return the shell script of a ``docker`` whose engine answers."""
    return f'[ "$1" = info ] && echo 29.0.1 && exit\nexec "{sys.executable}" -P "{__file__}" "{engine}" "$@"'


if __name__ == "__main__":
    main()
