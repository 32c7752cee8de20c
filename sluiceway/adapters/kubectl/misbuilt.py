"""Why ``kubectl kustomize`` builds nothing, as kustomize says it."""

from sluiceway.adapters.kubernetes.errors.table import Pattern

_HERE = r"error: (?:accumulating [^\n`]{0,2000}?)?"
"""How an error begins, here or in a base: kustomize says before through which bases it came there."""
_NAMED = (
    rf"{_HERE}(?:accumulating resources from '|loading KV pairs: [a-z ]{{1,40}}: \[|"
    r"trouble configuring builtin [A-Za-z]{1,60} with config: `[^`]{0,4000}`: [a-z ]{1,80}path\()"
    r"(?P<file>[A-Za-z0-9_./-]{1,300})['\])]: "
)
_ID = r"(?P<kind>[A-Za-z0-9]{1,100})\.[^/\n]{1,200}/(?P<object><name>)\.(?:\[noNs\]|[a-z0-9-]{1,63})"

MISBUILT = (
    Pattern(
        None,
        r"error: accumulating [^\n`]{0,2000}?(?:failed to run '[^'\n]{0,200}git |: Get \"https?:)",
        "a remote base of the kustomization can't be fetched",
        "Check its address, and the network and the rights of the job.",
    ),
    Pattern(
        None,
        rf"{_NAMED}evalsymlink failure on ",
        "a kustomization names {file}, which is not there",
        "Correct the name, or add the file.",
    ),
    Pattern(
        None,
        rf"{_NAMED}security; file ",
        "a kustomization names {file}, a file outside of its directory",
        "Move the file there, or give its own directory a kustomization and name that in resources.",
    ),
    Pattern(
        None,
        rf"{_HERE}accumulating resources from '(?P<file>[A-Za-z0-9_./-]{{1,300}})': '[^'\n]{{1,1000}}' must resolve to "
        r"a file': couldn't make target for path '[^'\n]{1,1000}': unable to find one of ",
        "a kustomization names {file}, a directory that has none",
        "Give it a kustomization.yaml, or name its files one by one.",
    ),
    # A name with `=` may be a literal that stands in a wrong place.
    Pattern(
        None,
        rf"{_HERE}loading KV pairs: [a-z ]{{1,40}}: \[[^\n]{{1,1000}}\]: evalsymlink failure on ",
        "a generator of the kustomization names a file that is not there",
        "Which one stands in the job log.",
    ),
    Pattern(
        None,
        rf"{_HERE}loading KV pairs: literal sources \[",
        "a literal of a generator in the kustomization is not written as key=value",
        "Correct it. The log leaves it out, as it may hold a value.",
    ),
    Pattern(
        None,
        rf"{_HERE}MalformedYAMLError: [^\n]{{1,400}} in File: (?P<file>[\w./-]{{1,300}})",
        "{file}, which a kustomization reads, can't be read as YAML",
        "What is wrong there stands in the job log.",
    ),
    Pattern(
        None,
        rf"{_HERE}may not add resource with an already registered id: {_ID}'",
        "{kind} {object} stands twice in what a kustomization reads",
        "Take one of the two out, or make it a patch.",
    ),
    Pattern(
        None,
        rf"{_HERE}(?:no resource matches [^\n]{{1,600}}: )?no matches for Id {_ID}; failed to find unique target ",
        "a patch is for {kind} {object}, which the kustomization doesn't read",
        "Correct its kind, name or namespace: they are compared with what the patched file says.",
    ),
    Pattern(
        None,
        rf'{_HERE}invalid Kustomization: json: unknown field "(?P<field>[A-Za-z.]{{1,100}})"',
        "a kustomization has a field {field}, which this kustomize doesn't know",
        "Correct its name, or install a newer kubectl.",
    ),
    Pattern(
        None,
        rf"{_HERE}trouble configuring builtin HelmChartInflationGenerator ",
        "the kustomization asks for a Helm chart, which is not inflated",
        "Make the chart a stack of its own, with tool: helm.",
    ),
    Pattern(
        None,
        rf"{_HERE}trouble configuring builtin Patch[A-Za-z0-9]{{1,60}} with config: `\n"
        r"(?:options:\n(?: [^\n]*\n)*)?(?:patch|jsonOp): ",
        "a patch that stands in the kustomization can't be used",
        "Is it YAML, and does it say the apiVersion, kind and name of what it patches? The log leaves it out, as it "
        "may hold values.",
    ),
)
