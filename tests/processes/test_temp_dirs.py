"""Private directories. A separate process plays another run of Sluiceway."""

import fcntl
import os
import shutil
import signal
import stat
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from sluiceway.processes import temp_dirs
from sluiceway.processes.temp_dirs import PrivateDirectoryError, private_directory, remove_abandoned_directories

OTHER_RUN = """
import sys
from sluiceway.processes.temp_dirs import private_directory
with private_directory() as directory:
    (directory / "manifests.yaml").write_text("values")
    print(directory, flush=True)
    sys.stdin.read()
"""


CRASH = """
import os, resource
from sluiceway.processes.temp_dirs import disable_core_dumps
_, highest = resource.getrlimit(resource.RLIMIT_CORE)
resource.setrlimit(resource.RLIMIT_CORE, (highest, highest))
if {is_disabled}:
    disable_core_dumps()
os.system("ulimit -c >&2; kill -ABRT $$")
os.abort()
"""


class FakeInterrupt(BaseException):
    """An exception that a signal handler may raise at any point."""


@pytest.fixture(autouse=True)
def temporary(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    return tmp_path


@pytest.fixture
def base(temporary: Path) -> Path:
    return temporary / f"sluiceway-{os.geteuid()}"


@contextmanager
def other_run() -> Iterator[tuple["subprocess.Popen[str]", Path]]:
    """Another process that holds a private directory until its stdin ends."""
    argv = [sys.executable, "-S", "-c", OTHER_RUN]
    with subprocess.Popen(
        argv, cwd=Path(__file__).parents[2], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as process:
        assert process.stdout is not None
        yield process, Path(process.stdout.readline().strip())


def make_abandoned(base: Path, name: str = "abandoned") -> Path:
    """Create what a SIGKILL leaves behind: files, and a free lock."""
    directory = base / name
    directory.mkdir(parents=True)
    base.chmod(0o700)
    (directory / "lock").touch()
    (directory / "manifests.yaml").touch()
    return directory


class TestDirectory:
    def test_is_private_and_removed_on_exit(self, base: Path) -> None:
        before = os.umask(0)
        try:
            with private_directory() as directory:
                assert directory.parent == base
                assert stat.S_IMODE(base.stat().st_mode) == stat.S_IMODE(directory.stat().st_mode) == 0o700
                assert [path.name for path in directory.iterdir()] == ["lock"]
                assert stat.S_IMODE((directory / "lock").stat().st_mode) == 0o600
                (directory / "sub").mkdir()
                (directory / "sub" / "manifests.yaml").touch()
        finally:
            os.umask(before)
        assert list(base.iterdir()) == []

    def test_each_call_makes_a_new_directory(self) -> None:
        with private_directory() as first, private_directory() as other:
            assert first != other

    def test_is_absolute_even_if_tmpdir_is_relative(self, monkeypatch: pytest.MonkeyPatch, temporary: Path) -> None:
        monkeypatch.chdir(temporary)
        monkeypatch.setenv("TMPDIR", ".")
        with private_directory() as directory:
            assert directory.is_absolute()

    def test_defaults_to_tmp(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.delenv("TMPDIR")
        with private_directory() as directory:
            assert directory.parent == Path(f"/tmp/sluiceway-{os.geteuid()}")  # noqa: S108  # the default is the point
        assert not directory.exists()

    def test_keeps_no_file_open(self, base: Path) -> None:
        before = list(Path("/dev/fd").iterdir())
        for _ in range(5):
            with private_directory():
                make_abandoned(base)
                assert remove_abandoned_directories() == 1
        assert len(list(Path("/dev/fd").iterdir())) == len(before)

    @pytest.mark.parametrize("error", [ValueError, KeyboardInterrupt, FakeInterrupt, SystemExit])
    def test_is_removed_when_an_exception_leaves_it(self, base: Path, error: type[BaseException]) -> None:
        with pytest.raises(error), private_directory() as directory:  # noqa: PT012  # it leaves a filled directory
            (directory / "manifests.yaml").touch()
            raise error
        assert list(base.iterdir()) == []

    def test_is_removed_if_a_signal_interrupts_the_removal(self, base: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        def interrupt(path: Path) -> None:
            monkeypatch.undo()
            raise FakeInterrupt(path.name)

        monkeypatch.setattr(temp_dirs, "_remove_entry", interrupt)
        with pytest.raises(FakeInterrupt), private_directory() as directory:
            (directory / "manifests.yaml").touch()
        assert list(base.iterdir()) == []

    def test_is_locked_until_it_is_empty(self, monkeypatch: pytest.MonkeyPatch) -> None:
        remove, removed = temp_dirs._remove_entry, []

        def watch(path: Path) -> None:
            assert (path.parent / "lock").exists()
            removed.append(path.name)
            remove(path)

        monkeypatch.setattr(temp_dirs, "_remove_entry", watch)
        with private_directory() as directory:
            for name in "abc":
                (directory / name).touch()
        assert sorted(removed) == ["a", "b", "c"]

    def test_is_removed_if_a_signal_interrupts_the_creation(self, base: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        def interrupt(*_: object) -> None:
            raise FakeInterrupt

        monkeypatch.setattr(fcntl, "flock", interrupt)
        with pytest.raises(FakeInterrupt), private_directory():
            pytest.fail("it was never made")
        assert list(base.iterdir()) == []

    def test_is_removed_even_with_read_only_subdirectories(self, base: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        as_root = os.geteuid() == 0
        with private_directory() as directory:
            closed = directory / "cache" / "deep"
            closed.mkdir(parents=True)
            (closed / "file").touch()
            closed.chmod(0)
            closed.parent.chmod(0o500)
            if as_root:  # Permissions don't stop root, so simulate the error.
                monkeypatch.setattr(temp_dirs, "_remove_entry", refusing(closed))
        assert list(base.iterdir()) == []

    def test_a_link_in_it_is_removed_and_not_followed(self, temporary: Path) -> None:
        kept = temporary / "kept"
        kept.mkdir()
        (kept / "file").touch()
        with private_directory() as directory:
            (directory / "link").symlink_to(kept)
            (directory / "sub").mkdir()
            (directory / "sub" / "link").symlink_to(kept)
        assert (kept / "file").exists()

    def test_may_already_be_gone_on_exit(self) -> None:
        with private_directory() as directory:
            shutil.rmtree(directory)

    def test_is_created_again_if_another_run_removes_it_first(
        self, base: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        created: list[Path] = []
        make = Path.mkdir

        def mkdir_and_clean_up(path: Path, **options: int) -> None:
            make(path, **options)  # type: ignore[arg-type]
            if path.parent == base:
                created.append(path)
                if len(created) < 3:
                    assert remove_abandoned_directories() == 1

        monkeypatch.setattr(Path, "mkdir", mkdir_and_clean_up)
        with private_directory() as directory:
            assert directory == created[2]
            assert remove_abandoned_directories() == 0
            assert directory.exists()


def refusing(closed: Path) -> Callable[[Path], None]:
    """Return a removal that fails while a directory is closed to its owner."""
    remove = temp_dirs._remove_entry

    def attempt(path: Path) -> None:
        if not closed.stat().st_mode & stat.S_IXUSR or not closed.parent.stat().st_mode & stat.S_IWUSR:
            raise PermissionError(path)
        remove(path)

    return attempt


class TestBase:
    @pytest.mark.parametrize("use", [private_directory().__enter__, remove_abandoned_directories])
    def test_base_that_others_can_enter_is_refused(self, base: Path, use: Callable[[], object]) -> None:
        base.mkdir()
        base.chmod(0o750)
        with pytest.raises(PrivateDirectoryError, match=r"is accessible to other users\. Remove it, or set TMPDIR"):
            use()

    @pytest.mark.parametrize("use", [private_directory().__enter__, remove_abandoned_directories])
    def test_symlinked_base_is_refused(self, base: Path, temporary: Path, use: Callable[[], object]) -> None:
        elsewhere = temporary / "elsewhere"
        old = make_abandoned(elsewhere)
        base.symlink_to(elsewhere)
        with pytest.raises(PrivateDirectoryError, match="is not a directory"):
            use()
        assert old.exists()

    @pytest.mark.parametrize("use", [private_directory().__enter__, remove_abandoned_directories])
    def test_base_of_another_user_is_refused(
        self, base: Path, monkeypatch: pytest.MonkeyPatch, use: Callable[[], object]
    ) -> None:
        monkeypatch.setattr(os, "geteuid", lambda: base.parent.stat().st_uid + 1)
        base.with_name(f"sluiceway-{os.geteuid()}").mkdir(mode=0o700)
        with pytest.raises(PrivateDirectoryError, match="belongs to another user"):
            use()

    def test_failure_to_create_the_base_is_reported(self, monkeypatch: pytest.MonkeyPatch, temporary: Path) -> None:
        monkeypatch.setenv("TMPDIR", str(temporary / "nowhere"))
        with (
            pytest.raises(PrivateDirectoryError, match=r"can't be created: No such file or directory\. .* set TMPDIR"),
            private_directory(),
        ):
            pytest.fail("there is no place for it")
        assert remove_abandoned_directories() == 0


class TestRemoveAbandoned:
    def test_does_nothing_without_a_base(self, base: Path) -> None:
        assert remove_abandoned_directories() == 0
        assert not base.exists()

    def test_removes_what_a_sigkill_left_and_not_what_is_in_use(self, base: Path) -> None:
        with private_directory() as own_directory, other_run() as (other, other_directory):
            with other_run() as (process, killed):
                process.kill()
            assert killed.exists()
            assert killed.parent == base
            assert remove_abandoned_directories() == 1
            assert not killed.exists()
            assert (other_directory / "manifests.yaml").exists()
            assert own_directory.exists()
            other.send_signal(signal.SIGSTOP)  # a process that is stopped keeps its directory too
            try:
                assert (remove_abandoned_directories(), other_directory.exists()) == (0, True)
            finally:
                other.send_signal(signal.SIGCONT)
        assert not other_directory.exists()

    def test_concurrent_calls_count_each_directory_once(self, base: Path) -> None:
        for number in range(20):
            make_abandoned(base, str(number))
        counts: list[int] = []
        threads = [threading.Thread(target=lambda: counts.append(remove_abandoned_directories())) for _ in range(4)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(5)
        assert sum(counts) == 20
        assert list(base.iterdir()) == []

    def test_finishes_an_interrupted_removal(self, base: Path) -> None:
        make_abandoned(base, "has-its-lock-still").joinpath("manifests.yaml").unlink()
        (base / "has-lost-its-lock").mkdir()
        assert remove_abandoned_directories() == 2
        assert list(base.iterdir()) == []

    def test_follows_no_link_and_touches_nothing_else(self, base: Path, temporary: Path) -> None:
        kept = make_abandoned(temporary / "elsewhere")
        make_abandoned(base)
        (base / "link").symlink_to(kept)
        (base / "file").touch()
        (base / "no-lock").mkdir()
        (base / "no-lock" / "file").touch()
        (base / "linked-lock").mkdir()
        (base / "linked-lock" / "lock").symlink_to(kept / "lock")
        assert remove_abandoned_directories() == 1
        assert sorted(path.name for path in base.iterdir()) == ["file", "link", "linked-lock", "no-lock"]
        assert (kept / "manifests.yaml").exists()


@pytest.mark.slow
def test_cleanup_never_removes_a_directory_in_use(base: Path) -> None:
    failures: list[BaseException] = []

    def make() -> None:
        try:
            for _ in range(40):
                with private_directory() as directory:
                    (directory / "manifests.yaml").write_text("values")
                    assert (directory / "manifests.yaml").read_text() == "values"
        except BaseException as error:  # noqa: BLE001  # asserted on below
            failures.append(error)

    makers = [threading.Thread(target=make) for _ in range(3)]
    for maker in makers:
        maker.start()
    while any(maker.is_alive() for maker in makers):
        remove_abandoned_directories()
    assert failures == []
    assert list(base.iterdir()) == []


def test_a_crash_leaves_no_core_file(tmp_path: Path) -> None:
    written = {}
    for is_disabled in (False, True):
        directory = tmp_path / str(is_disabled)
        directory.mkdir()
        argv = [sys.executable, "-c", CRASH.format(is_disabled=is_disabled)]
        process = subprocess.run(argv, cwd=directory, capture_output=True, text=True, timeout=60, check=False)
        assert process.returncode == -signal.SIGABRT
        written[is_disabled] = list(directory.iterdir())
        if is_disabled:
            assert process.stderr.split()[0] == "0"
    if not written[False]:
        pytest.skip("this machine writes no core file beside the program")
    assert written[True] == []
