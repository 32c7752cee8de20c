"""Why a tool gets no answer of the cluster: its kubeconfig, the login program, a certificate, a proxy.

kubectl and helm share the library that says it. ``<unusable>`` is how a tool begins where it sent nothing, and
``<unanswered>`` where a request failed.
"""

from sluiceway.adapters.kubernetes.errors.table import Pattern

LOGIN_FAILED = r"getting credentials: exec: executable [^\n]{1,1000} failed with exit code -?\d+[^\n]*+\s*+\Z"
"""How stderr ends where a login program failed. Its own words stand before, and may look like the tool's error."""

_PROGRAM = r"(?:[^\n:]{0,1000}/)?(?P<program>[\w.+ -]{1,200})"
_LOGIN = "<unanswered>getting credentials: "
_CERTIFICATE = "<unanswered>(?:tls: failed to verify certificate: )?x509: "
_CONFIGURATION = r"(?:Error in configuration: (?:\n\* )?|<unusable>invalid configuration: \[?)"

ACCESS = (
    Pattern(
        None,
        rf"{_LOGIN}exec: (?:executable|fork/exec) {_PROGRAM}(?: not found|: [a-z])",
        "the kubeconfig's login program {program} is not installed, or can't be started",
        "Install it and put it on PATH, or correct exec.command in the kubeconfig.",
    ),
    Pattern(
        None,
        rf"{_LOGIN}exec: executable {_PROGRAM} failed with exit code ",
        "the kubeconfig's login program {program} failed",
        "Log in again, or renew the credentials of the job. The program's own words are in the job log.",
    ),
    Pattern(
        None,
        rf"<unusable>exec plugin: invalid apiVersion |{_LOGIN}(?:exec plugin is configured to use API version |"
        r'decoding stdout: no kind "ExecCredential" is registered )',
        "the apiVersion of the kubeconfig's login program is out of date, or not the one in which it answers",
        "Update the program and let it write the kubeconfig anew: exec.apiVersion is client.authentication.k8s.io/v1 "
        "or v1beta1.",
    ),
    Pattern(
        None,
        rf"{_LOGIN}exec plugin cannot support interactive mode",
        "the kubeconfig's login program wants a terminal, and gets none",
        "Log in before, and set exec.interactiveMode in the kubeconfig to IfAvailable.",
    ),
    Pattern(
        None,
        _LOGIN,
        "the kubeconfig's login program gave no credentials",
        "Run it by hand: it has to print an ExecCredential, and nothing else.",
    ),
    Pattern(
        None,
        r"<unusable>(?:The [a-z]{1,20} auth plugin has been removed|no Auth Provider found for name )",
        "the kubeconfig logs in with an auth-provider that is not built in",
        "Install the provider's login program, and let it write the kubeconfig anew.",
    ),
    Pattern(
        None,
        rf"{_CERTIFICATE}certificate signed by unknown authority",
        "the cluster's certificate is signed by a certificate authority (CA) that is not known here",
        "Name the cluster's CA as certificate-authority in the kubeconfig; behind a proxy that opens TLS, the proxy's.",
    ),
    Pattern(
        None,
        _CERTIFICATE,
        "the cluster's certificate is not valid for this address, or at this time",
        "The job log says which. Correct server or tls-server-name in the kubeconfig, the clock, or the certificate.",
    ),
    Pattern(
        None,
        r"<unanswered>Proxy Authentication Required",
        "the proxy wants a login",
        "Give name and password in HTTPS_PROXY or the kubeconfig's proxy-url, or name the cluster in NO_PROXY.",
    ),
    Pattern(
        None,
        # Of a proxy that refuses, Go tells the words of its status alone.
        r"<unanswered>(?:proxyconnect |socks connect |(?:Forbidden|Bad Gateway|Service Unavailable|Gateway Timeout)\b)",
        "the proxy does not connect to the cluster",
        "Check HTTPS_PROXY or the kubeconfig's proxy-url, and what the proxy allows; or name the cluster in NO_PROXY.",
    ),
    Pattern(
        None,
        rf"{_CONFIGURATION}context was not found for specified context: (?P<context>[\w.:/@-]{{1,300}})<end>",
        "the kubeconfig has no context {context}, which it is to use",
        "Choose one of `kubectl config get-contexts` as its current-context: `kubectl config use-context`.",
    ),
    Pattern(
        None,
        rf"{_CONFIGURATION}unable to read (?:client-cert|client-key|certificate-authority) ",
        "the kubeconfig names a certificate or key file that can't be read",
        "Which one stands in the job log. Give it to the job, or embed it: `kubectl config view --minify --flatten`.",
    ),
    Pattern(
        None,
        rf"{_CONFIGURATION}|<unusable>(?:error loading config file |unable to load root certificates|"
        r"tls: (?:failed to find|failed to parse|private key) |invalid 'proxy-url' |host must be a URL )",
        "the kubeconfig can't be used",
        "What is wrong with it stands in the job log.",
    ),
)
