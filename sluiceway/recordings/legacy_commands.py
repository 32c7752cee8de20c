"""How today's commands differ from those in recordings that earlier releases made.

A recording must keep replaying after an adapter gains a command or a flag. This module lists those
changes, so that the adapters need not know about them. It applies only if a recording has no exact
match for a command. An adapter in another package uses ``Command.newer`` and ``Command.formerly``
for the same purpose.
"""

import re
from base64 import b64decode
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from fnmatch import fnmatchcase

from sluiceway.processes import Command
from sluiceway.recordings.format import Invocation

_ADDED_COMMANDS = (
    "helm dependency build .",
    "helm diff version",
    "helm get all * --revision=*",
    "helm history *",
    "helm install sluiceway-live *",
    "helm list * --filter=^$ *",
    # A chart in <tmp> is one of Sluiceway's own, and those commands were always recorded.
    "helm show crds [!<]*",
    "helm show crds <root>*",
    "helm template * --skip-schema-validation",
    "helm template served <tmp>/*",
    "helm upgrade * --dry-run=server *",
    "helm version --short*",
)
"""Globs for the command lines that a recording without a scenario digest may lack."""

_RECENTLY_ADDED_COMMANDS = (
    "git * ls-files *",
    "sops decrypt *",
    "* state pull -no-color*",
    "pulumi stack export --show-secrets *",
)
"""Globs for those that a recording with a scenario digest may lack too."""

_ADDED_ATTEMPTS = (
    "kubectl apply *--dry-run=server * -f <set>",
    "kubectl apply *--dry-run=server * -f <tmp>/part*",
    "kubectl create --dry-run=client *",
    "kubectl get *--output=jsonpath={.metadata.deletionTimestamp}*",
    "kubectl get *--raw=/version",
    "kubectl get configmap kube-root-ca.crt *--namespace=default *",
    "kubectl get configmaps *--selector=app.kubernetes.io/managed-by=sluiceway *",
    "kubectl get secrets *--selector=owner=helm,*",
    "kubectl patch *",
    "pulumi preview *",
    "pulumi stack export --show-secrets *",
    "pulumi whoami *",
    "terraform providers schema *",
    "terraform state pull*",
    "tofu providers schema *",
    "tofu state pull*",
)
"""Like ``_ADDED_COMMANDS``, but only for a command that is ``tried``, so that it may fail."""

_KUBECTL_SEAL_KEY_FILE = ("-f", "<tmp>/key.yaml")
_HELM_OLD_RELEASE_TEMPLATE = (
    "--template={{with .Release}}{{.Info.Status}} {{.Version}}\n"
    "---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n"
)
_HELM_BASE64_STATUS = re.compile(rb"^(    list )([A-Za-z0-9+/=]+)$", re.MULTILINE)
_PULUMI_OLD_ENVIRONMENT = {
    "PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "true",
    "PULUMI_SKIP_UPDATE_CHECK": "true",
}


def older_forms(command: Command, invocation: Invocation) -> Iterator[Invocation]:
    """Yield the forms that a command may have in an older recording, in the order to try them."""
    argv = invocation.argv
    if command.newer:
        yield replace(invocation, argv=argv[: -len(command.newer)])
    if command.formerly:
        env = invocation.env if command.former_env is None else command.former_env
        yield replace(invocation, argv=command.formerly, env=env)

    if argv[0] == "kubectl" and argv[-2:] == _KUBECTL_SEAL_KEY_FILE:
        yield replace(invocation, argv=argv[:-2])
    elif argv[0] == "helm":
        for older_argv in _older_helm_arguments(argv):
            yield replace(invocation, argv=older_argv)
    elif argv[:3] == ("pulumi", "preview", "--json") and not command.tried:
        for older_argv in _older_pulumi_preview_arguments(argv):
            yield replace(invocation, argv=older_argv, env=_PULUMI_OLD_ENVIRONMENT)


def may_be_missing(command: Command, invocation: Invocation, *, has_digest: bool = False) -> bool:
    """Check whether a recording may be older than the command. Its replay then prints nothing.

    ``has_digest`` says that the recording has a scenario digest, which only newer ones have.
    """
    program, command_line = invocation.argv[0], str(invocation)
    if len(command.newer) >= len(command.argv):
        return True
    if any(fnmatchcase(command_line, glob) for glob in _RECENTLY_ADDED_COMMANDS):
        return True
    # Excusing more than necessary would hide a bug that runs a command too many.
    if has_digest:
        return False

    globs = _ADDED_COMMANDS + _ADDED_ATTEMPTS if command.tried else _ADDED_COMMANDS
    if any(fnmatchcase(command_line, glob) for glob in globs if glob.startswith(program)):
        return True
    return (
        _reads_only_the_seal_key(invocation)
        or _reads_status_before_polling(command, invocation)
        or _lists_objects_of_chart(invocation)
        or _decrypts_pulumi_secrets(invocation)
    )


def may_be_unused(invocation: Invocation) -> bool:
    """Check for a command that older releases ran, and that today few steps or none need."""
    argv = invocation.argv
    lists_some_files = argv[0] == "git" and "--recurse-submodules" in argv
    # The state was decrypted for each use, and for stack references beside any new secret.
    decrypts_state = argv[:4] == ("pulumi", "stack", "export", "--show-secrets")
    return lists_some_files or decrypts_state or argv == ("helm", "diff", "version")


def upgrade_stdout(invocation: Invocation, stdout: bytes) -> bytes:
    """Convert recorded output to the form that the adapter reads today.

    The chart that reads the status of Helm's objects used to print them in base64.
    """
    if invocation.argv[:3] != ("helm", "install", "sluiceway-live"):
        return stdout
    with suppress(ValueError):
        return _HELM_BASE64_STATUS.sub(lambda line: line[1] + b64decode(line[2]), stdout)
    return stdout


def _older_helm_arguments(argv: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    if argv[1:3] == ("get", "all"):
        yield (*argv[:-1], _HELM_OLD_RELEASE_TEMPLATE)

    elif argv[1:2] == ("upgrade",) and "--skip-crds" in argv:
        # --skip-crds was added first, and --timeout after it.
        position = argv.index("--skip-crds")
        later_flags = [flag for flag in argv[position + 1 :] if not flag.startswith("--timeout=")]
        yield (*argv[:position], *later_flags)
        yield (*argv[:position], "--skip-crds", *later_flags)

    elif argv[1:2] == ("template",) and "--dry-run=server" in argv:
        # The first render used to skip the check against the cluster's schemas.
        position = argv.index("--dry-run=server")
        yield (*argv[:position], "--disable-openapi-validation", *argv[position:])


def _older_pulumi_preview_arguments(argv: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    """Drop the flags after ``--save-plan``, and then that flag too: ``exactPlan`` controlled it."""
    for position, argument in enumerate(argv):
        if argument.startswith("--save-plan="):
            yield argv[: position + 1]
            yield argv[:position]


def _reads_only_the_seal_key(invocation: Invocation) -> bool:
    argv = invocation.argv
    return argv[0] == "kubectl" and argv[-2:] == _KUBECTL_SEAL_KEY_FILE and argv.count("-f") == 1


def _reads_status_before_polling(command: Command, invocation: Invocation) -> bool:
    """Recognise kubectl's read of CRDs before a wait. Older releases needed it in fewer cases."""
    command_line = str(invocation)
    reads_status = fnmatchcase(command_line, "kubectl get *--ignore-not-found --output=json*")
    reads_inventory = command_line.startswith("kubectl get configmap ")
    return reads_status and not reads_inventory and not command.look


def _lists_objects_of_chart(invocation: Invocation) -> bool:
    """Recognise the render that checks whether an object has moved to another stack's chart."""
    argv = invocation.argv
    if argv[:2] != ("helm", "template"):
        return False
    writes_files = any(argument.startswith("--output-dir=") for argument in argv)
    return "--include-crds" in argv and "--dry-run=server" in argv and not writes_files


def _decrypts_pulumi_secrets(invocation: Invocation) -> bool:
    """Recognise ``pulumi config`` on a file of ciphertexts, and not on the stack's own config."""
    return (
        invocation.argv[:2] == ("pulumi", "config")
        and invocation.argv[-1].startswith("--config-file=")
        and "PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER" not in invocation.env
    )
