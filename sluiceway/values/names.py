"""Guesses from the name of a key or a variable whether its value is a secret or a digest."""

import re
from functools import lru_cache

_MAX_NAME_LENGTH = 100
_WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+")

_SECRET_WORD = re.compile(
    r"""
    (?: (?:password|passwd|passphrase|passcode|secret|token|credential)s?\b
      | \b(?:pass|pwd|pw|creds|authorization|htpasswd|masterauth)\b
      | (?:require|db|store|key|admin|root|user|bind|ldap|mail|smtp)(?:pass|pw)\b
      | (?:password|secret|token)(?:value|string|text|plain)\b
      | (?: api|private|priv|secret|access|account|master|signing|encryption|license|auth|shared
          | app|jwt|hmac
        ) [ ]?keys?\b
    )
    """,
    re.VERBOSE,
)
_OTHER_MEANING = re.compile(
    r"""
    \bexisting\b.*\bsecrets?\b | \b(?:pull|tls|from)[ ]secrets?$ | \bpassword[ ]key$  # references
    | ^(?:max|min|num)\b.*\b(?:tokens?|secrets|passwords)\b                           # counts
    | ^automount\b | ^(?:proxy|fastcgi|grpc|uwsgi)[ ]pass$
    """,
    re.VERBOSE,
)
_DESCRIBING_WORDS = frozenset(
    """
    name names namespace ref refs reference from source selector path paths file files filename dir
    directory mount volume url uri endpoint host port server address arn arns id ids store provider
    class engine backend type kind mode method format pattern algorithm encoding version policy
    description title label labels annotation annotations header field prefix suffix env stdin
    ttl age time timeout duration lifetime interval period expiry expiration seconds minutes days
    length size count limit enabled disabled required authentication audience issuer scope scopes
    region role usage spec mounts volumes job
    """.split()  # noqa: SIM905 - as a list, this would take a hundred lines
)
_USER_WORDS = frozenset({"user", "username", "login", "email"})

_NO_SECRET = re.compile(
    r"""
    \s* | true | false | yes | no | on | off | null | none | nil | ~ | auto | \{\} | \[\]
    | required | optional | enabled | disabled
    | \$\(\w+\) | \$\{[\w.:/-]+\} | (?-i:\$[A-Z_]+) | \{\{[^{}]*\}\}
    | arn:aws\S+ | /(?:etc|run|var|mnt|opt|vault|secrets?)/\S+
    """,
    re.IGNORECASE | re.VERBOSE,
)

_DIGEST_NAME = re.compile(
    r"checksum|hash|digest|md5|sha(?:1|256|512|sum)|etag|fingerprint", re.IGNORECASE
)
_REVISION_NAME = re.compile(
    r"commit|git|revision|version|release|build|image|(?<!e)tag|ref", re.IGNORECASE
)
_ENCODED = re.compile(r"(?:\w{1,10}:)?(?=\D*\d|[a-f]+$)[\w+/=-]{6,200}")
_HEX_DIGEST = re.compile(r"[0-9a-f]{32}|[0-9a-f]{40}|[0-9a-f]{56,128}", re.IGNORECASE)
_IMAGE_DIGEST = re.compile(r"sha256:[0-9a-f]{64}")
_MAX_REVISION_LENGTH = 40
_IDENTIFIER_NAME = re.compile(r"(?:id|key|name|algorithm)$", re.IGNORECASE)
_MAX_IDENTIFIER_LENGTH = 32


def is_secret_name(name: str) -> bool:
    """Check for a name like ``DB_PASSWORD``, but not like ``secretName`` or ``token_ttl``."""
    return _is_secret_name(name[-_MAX_NAME_LENGTH:])


def describes_secret(name: str) -> bool:
    """Check whether a key in a map named like a secret only says where or what that secret is."""
    words = _split_words(name[-_MAX_NAME_LENGTH:])
    if _OTHER_MEANING.search(" ".join(words)):
        return True
    return bool(words) and (words[-1] in _DESCRIBING_WORDS or words[-1] in _USER_WORDS)


def can_be_secret(text: str) -> bool:
    """Rule out an empty string, a switch, and a reference to a variable or a file."""
    return not _NO_SECRET.fullmatch(text.removesuffix(";"))


def is_digest(name: str, text: str) -> bool:
    """Check for a checksum, from which a weak password could be recovered.

    The digest of an image and the id of a commit are no such checksums.
    """
    if not _ENCODED.fullmatch(text):
        return False
    if "checksum" in name.lower():
        return True
    if _IMAGE_DIGEST.fullmatch(text):
        return "hash" in name.lower()
    if len(text) <= _MAX_REVISION_LENGTH and _REVISION_NAME.search(name):
        return False
    if _IDENTIFIER_NAME.search(name) and len(text) <= _MAX_IDENTIFIER_LENGTH:
        return False
    return bool(_DIGEST_NAME.search(name) or _HEX_DIGEST.fullmatch(text))


@lru_cache(maxsize=4096)
def _is_secret_name(name: str) -> bool:
    # What comes before a slash or a colon is a namespace, as in `token.actions.example.com:sub`.
    words = _split_words(re.split("[/:]", name)[-1])
    phrase = " ".join(words)
    matches = list(_SECRET_WORD.finditer(phrase))
    if not matches or _OTHER_MEANING.search(phrase):
        return False
    # In Vault, a secret id is the password of a role.
    if phrase.endswith("secret id"):
        return True

    # The next word or the last one may show that this only describes a secret: `token_file_path`.
    following_words = phrase[matches[-1].end() :].split()
    return _DESCRIBING_WORDS.isdisjoint(following_words[:1] + following_words[-1:])


def _split_words(name: str) -> list[str]:
    return [word.lower() for word in _WORD.findall(name)]
