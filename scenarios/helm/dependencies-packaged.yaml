description: >-
  Charts hold packages and directories of subcharts, and each stack is named after what they are to its list and its lock
  file. A stack that ends on the dependency `last` has passed all before it.
example: helm-cases
repository: octo-org/shop
showInputs: true
services: [charts]
stacks:
  - {path: left-over, tool: helm, options: {release: left-over, namespace: shop, chart: ./}}
  - {path: not-left-over, tool: helm, options: {release: not-left-over, namespace: shop, chart: ./}}
  - {path: stale, tool: helm, options: {release: stale, namespace: shop, chart: ./}}
  - {path: all-held, tool: helm, options: {release: all-held, namespace: shop, chart: ./}}
  - {path: pulled, tool: helm, options: {release: pulled, namespace: shop, chart: ./}}
  - {path: circle, tool: helm, options: {release: circle, namespace: shop, chart: ./}}
  - {path: outside-the-repo, tool: helm, options: {release: outside-the-repo, namespace: shop, chart: ./}}
  - {path: odd-versions, tool: helm, options: {release: odd-versions, namespace: shop, chart: ./}}
  - {path: no-version, tool: helm, options: {release: no-version, namespace: shop, chart: ./}}
  - {path: long-range, tool: helm, options: {release: long-range, namespace: shop, chart: ./}}
  - {path: older-format, tool: helm, options: {release: older-format, namespace: shop, chart: ./}}
  - {path: unnamed, tool: helm, options: {release: unnamed, namespace: shop, chart: ./}}
  - {path: damaged, tool: helm, options: {release: damaged, namespace: shop, chart: ./}}
steps:
  # Only the lock file tells that a build wrote this package.
  - {write: left-over/Chart.yaml, text: "{apiVersion: v2, name: left-over, version: 1.0.0}"}
  - {write: left-over/Chart.lock, text: "dependencies: [{name: old, version: 1.0.0, repository: 'https://charts.test:8080'}]"}
  - {write: packing/old/Chart.yaml, text: "{apiVersion: v2, name: old, version: 1.0.0}"}
  - {pack: packing/old, to: left-over/charts/old-1.0.0.tgz}
  # These are a directory, of another version, without a repository, still listed, and listed by a repository's name.
  - {write: not-left-over/Chart.yaml, text: "{apiVersion: v2, name: not-left-over, version: 1.0.0, dependencies: [{name: listed, version: 1.x, repository: 'https://charts.test:8080'}, {name: named, version: 1.x, repository: '@published'}, {name: aliased, repository: 'alias:published'}, {name: last}]}"}
  - {write: not-left-over/Chart.lock, text: "dependencies: [{name: directory, version: 1.0.0, repository: 'https://charts.test:8080'}, {name: other, version: 2.0.0, repository: 'https://charts.test:8080'}, {name: own, version: 1.0.0}, {name: listed, version: 1.0.0, repository: 'https://charts.test:8080'}, {name: named, version: 1.0.0, repository: 'https://charts.test:8080'}, {name: aliased, version: 1.0.0, repository: 'https://charts.test:8080'}]"}
  - {write: not-left-over/charts/directory/Chart.yaml, text: "{apiVersion: v2, name: directory, version: 1.0.0}"}
  - {write: packing/other/Chart.yaml, text: "{apiVersion: v2, name: other, version: 1.0.0}"}
  - {pack: packing/other, to: not-left-over/charts/other-1.0.0.tgz}
  - {write: packing/own/Chart.yaml, text: "{apiVersion: v2, name: own, version: 1.0.0}"}
  - {pack: packing/own, to: not-left-over/charts/own-1.0.0.tgz}
  - {write: packing/listed/Chart.yaml, text: "{apiVersion: v2, name: listed, version: 1.0.0}"}
  - {pack: packing/listed, to: not-left-over/charts/listed-1.0.0.tgz}
  - {write: packing/named/Chart.yaml, text: "{apiVersion: v2, name: named, version: 1.0.0}"}
  - {pack: packing/named, to: not-left-over/charts/named-1.0.0.tgz}
  - {write: packing/aliased/Chart.yaml, text: "{apiVersion: v2, name: aliased, version: 1.0.0}"}
  - {pack: packing/aliased, to: not-left-over/charts/aliased-1.0.0.tgz}
  # The highest version in the range is rendered, from a copy without the others.
  - {write: stale/Chart.yaml, text: "{apiVersion: v2, name: stale, version: 1.0.0, dependencies: [{name: part, version: 1.x, repository: 'https://charts.test:8080'}]}"}
  - {write: packing/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.2.0}"}
  - {write: packing/part/templates/named.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: 'part-{{ .Chart.Version }}'}\n"}
  - {pack: packing/part, to: stale/charts/part-1.2.0.tgz}
  - {write: packing/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.10.0}"}
  - {write: packing/part/templates/named.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: 'part-{{ .Chart.Version }}'}\n"}
  - {pack: packing/part, to: stale/charts/part-1.10.0.tgz}
  # No copy is needed. The directory counts although the lock file has another version. Packages are sealed by content.
  - {write: all-held/Chart.yaml, text: "{apiVersion: v2, name: all-held, version: 1.0.0, dependencies: [{name: part, version: 1.x, repository: 'https://charts.test:8080'}, {name: packed, version: 1.0.0}]}"}
  - {write: all-held/Chart.lock, text: "dependencies: [{name: part, version: 1.0.0, repository: 'https://charts.test:8080'}]"}
  - {write: all-held/charts/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.1.0}"}
  - {write: packing/unlisted/Chart.yaml, text: "{apiVersion: v2, name: unlisted, version: 1.0.0}"}
  - {pack: packing/unlisted, to: all-held/charts/unlisted-1.0.0.tgz}
  - {write: packing/packed/Chart.yaml, text: "{apiVersion: v2, name: packed, version: 1.0.0}"}
  - {write: packing/packed/A-first.txt, text: Before Chart.yaml in the package.}
  - {write: packing/packed/templates/drawn.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: drawn}\ndata: {uid: '{{ uuidv4 }}'}\n"}
  - {pack: packing/packed, to: all-held/charts/packed.tgz}
  - {write: all-held/values.yaml, text: "a: 1\r\n"}
  - {write: all-held/templates/NOTES.txt, text: "No input, and no use of {{ .Release.Revision }}."}
  - {write: all-held/templates/_lines.tpl, text: "{{/* Line ends are no input. */}}\r\n"}
  - {write: all-held/unread.txt, text: No template reads files.}
  # A local dependency whose source is missing is served by a directory, and not by a package.
  - {write: pulled/Chart.yaml, text: "{apiVersion: v2, name: pulled, version: 1.0.0, dependencies: [{name: part, version: 1.0.0, repository: 'file://../nowhere'}, {name: packed, version: 1.0.0, repository: 'file://../nowhere-else'}]}"}
  - {write: pulled/Chart.lock, text: "dependencies: [{name: packed, version: 1.0.0, repository: 'file://../moved'}]"}
  - {write: pulled/charts/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - {write: packing/packed/Chart.yaml, text: "{apiVersion: v2, name: packed, version: 1.0.0}"}
  - {pack: packing/packed, to: pulled/charts/packed-1.0.0.tgz}
  - {write: circle/Chart.yaml, text: "{apiVersion: v2, name: circle, version: 1.0.0, dependencies: [{name: back, version: 1.0.0, repository: 'file://../back'}]}"}
  - {write: back/Chart.yaml, text: "{apiVersion: v2, name: back, version: 1.0.0, dependencies: [{name: circle, version: 1.0.0, repository: 'file://../circle'}, {name: last}]}"}
  - {write: outside-the-repo/Chart.yaml, text: "{apiVersion: v2, name: outside-the-repo, version: 1.0.0, dependencies: [{name: part, version: 1.0.0, repository: 'file://../../elsewhere'}, {name: last}]}"}
  - {write: odd-versions/Chart.yaml, text: "{apiVersion: v2, name: odd-versions, version: 1.0.0, dependencies: [{name: short, version: '1.2.0 >1.1.9'}, {name: built, version: '=1.2.3'}, {name: number, version: 2}, {name: word, version: newest}, {name: early, version: '>1.0.0-1 >1.0.0-rc <1.0.0-rc.1.1 ^1.0.0-0'}, {name: tiny, version: '^0.0.3 ^0.0 * ~0 <=0.0.x !=0.1.x'}, {name: last}]}"}
  - {write: odd-versions/charts/short/Chart.yaml, text: "{apiVersion: v2, name: short, version: '1.2'}"}
  - {write: odd-versions/charts/built/Chart.yaml, text: "{apiVersion: v2, name: built, version: v1.2.3+build}"}
  - {write: odd-versions/charts/number/Chart.yaml, text: "{apiVersion: v2, name: number, version: 2.1.0}"}
  - {write: odd-versions/charts/word/Chart.yaml, text: "{apiVersion: v2, name: word, version: newest}"}
  - {write: odd-versions/charts/early/Chart.yaml, text: "{apiVersion: v2, name: early, version: 1.0.0-rc.1}"}
  - {write: odd-versions/charts/tiny/Chart.yaml, text: "{apiVersion: v2, name: tiny, version: 0.0.3}"}
  - {write: odd-versions/charts/no-chart.txt, text: No chart.}
  # None of these is a version, so none is in any range.
  - {write: no-version/Chart.yaml, text: "{apiVersion: v2, name: no-version, version: 1.0.0, dependencies: [{name: part, version: '*'}]}"}
  - {write: no-version/charts/word/Chart.yaml, text: "{apiVersion: v2, name: part, version: newest}"}
  - {write: no-version/charts/wildcard/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.x}"}
  - {write: no-version/charts/trailing/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0 beta}"}
  - {write: no-version/charts/long/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0+aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}"}
  - {write: long-range/Chart.yaml, text: "{apiVersion: v2, name: long-range, version: 1.0.0, dependencies: [{name: part, version: '>=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.00'}, {name: too-long, version: '>=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.0 >=1.0.000'}]}"}
  - {write: long-range/charts/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0+aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}"}
  - {write: long-range/charts/too-long/Chart.yaml, text: "{apiVersion: v2, name: too-long, version: 1.0.0}"}
  # The list in requirements.yaml counts instead of that in Chart.yaml, whatever the case of its keys.
  - {write: older-format/Chart.yaml, text: "{apiVersion: v2, name: older-format, version: 1.0.0, dependencies: [{name: passed-over}]}"}
  - {write: older-format/requirements.yaml, text: "Dependencies: [{Name: part, Version: 2.x, repository: 'https://charts.test:8080'}]"}
  - {write: older-format/requirements.lock, text: "dependencies: [{name: part, version: 1.0.0, repository: 'https://charts.test:8080'}]"}
  - {write: unnamed/Chart.yaml, text: "{apiVersion: v2, name: unnamed, version: 1.0.0, dependencies: [{version: 1.0.0}]}"}
  # A file that is no package holds nothing, nor does a package without Chart.yaml at its top.
  - {write: damaged/Chart.yaml, text: "{apiVersion: v2, name: damaged, version: 1.0.0, dependencies: [{name: part, version: 1.0.0}]}"}
  - {write: damaged/charts/part.tgz, text: No package.}
  - {write: packing/outer/part/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - {pack: packing/outer, to: damaged/charts/outer.tgz}
  - {write: damaged/charts/.hidden/Chart.yaml, text: "{apiVersion: v2, name: part, version: 1.0.0}"}
  - preview: recorded
