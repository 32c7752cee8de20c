# Cases of test_commands.py, by the name of the test.

text_quoted_by_a_kustomize_error_is_left_out_of_the_log:
- |-
  error: trouble configuring builtin PatchTransformer with config: `
  patch: |-
    p: CANARY
  `: unable to parse SM or JSON patch from [patch: "p: CANARY"]
- |-
  error: trouble configuring builtin PatchTransformer with config: `
  paths:
  - |-
    p: CANARY
  `: lstat /repo/web/p: CANARY: no such file or directory
- 'error: must specify a target for JSON patch [patch: "- {op: replace, path: /data/p, value: CANARY}"]'
- 'error: loading KV pairs: literal sources [a=CANARY b]: invalid literal source b, expected key=value'
- |-
  error: trouble configuring builtin HelmChartInflationGenerator with config: `
  valuesInline:
    p: CANARY
- |-
  error: trouble configuring builtin PatchTransformer with config: `
  - path: r.yaml
    sourceValue: CANARY
  `: unsupported replacement type
- |-
  error: accumulating resources from 'apiVersion: v1
  kind: Secret
  stringData: {p: CANARY}
  ': evalsymlink
- "error: loading KV pairs: env source files: [a.env]: line [80 61 67] has invalid utf8 bytes : P=CANARY\uFFFD"
- |-
  error: wrong node kind: expected MappingNode but got ScalarNode: node contents:
  CANARY
- |-
  error: options.index 5 is out of bounds for value CANARY
  CANARY
