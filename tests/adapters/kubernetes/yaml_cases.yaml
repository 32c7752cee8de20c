# What kubectl makes of YAML, as the real kubectl v1.34.0 and v1.37.1 answered (`kubectl annotate --local -o json`).
# tests/live/test_yaml_as_kubectl.py asks them again. `!float` marks a number with a fraction, or past 64 bits.

# A value as it is written in a file, and what it is.
values:
  # booleans and null: the words of YAML 1.1, in three spellings each
  "y": true
  "Y": true
  "yes": true
  "Yes": true
  "YES": true
  "on": true
  "On": true
  "ON": true
  "true": true
  "True": true
  "TRUE": true
  "n": false
  "N": false
  "no": false
  "No": false
  "NO": false
  "off": false
  "Off": false
  "OFF": false
  "false": false
  "False": false
  "FALSE": false
  "~": null
  "null": null
  "Null": null
  "NULL": null
  "": null
  "yEs": "yEs"
  "oN": "oN"
  "oFF": "oFF"
  "tRUE": "tRUE"
  "nULL": "nULL"
  "nil": "nil"
  "none": "none"
  "ye": "ye"
  "nO": "nO"
  "t": "t"
  "f": "f"
  # whole numbers: signs, underscores, octal with and without an o, what is no octal after all
  "0": 0
  "-0": 0
  "+0": 0
  "00": 0
  "5": 5
  "+5": 5
  "-5": -5
  "1_000": 1000
  "1__0": 10
  "1_": 1
  "-1_0": -10
  "0_1": 1
  "012": 10
  "-012": -10
  "+012": 10
  "08": 8
  "09": 9
  "-09": -9
  "0o7": 7
  "0O17": 15
  "-0o7": -7
  "0x1F": 31
  "0X1f": 31
  "0x_1F": 31
  "-0x1F": -31
  "+0x1": 1
  "0b11": 3
  "0B1": 1
  "-0b1": -1
  "0b_1": 1
  "0b-11": -3
  "0b+11": 3
  "9007199254740993": 9007199254740993
  "9223372036854775807": 9223372036854775807
  "-9223372036854775808": -9223372036854775808
  # floats that are whole are integers to JSON, up to 64 bits
  "1.": 1
  "1.0": 1
  "0.0": 0
  "-0.0": 0
  "0e0": 0
  "1e3": 1000
  "1E5": 100000
  "1e+5": 100000
  "1_e3": 1000
  "1e18": 1000000000000000000
  "1169829185265274.1e3": 1169829185265274000 # the nearest float is 1169829185265274112
  "-8.629325904165989e18": -8629325904165989000
  "9007199254740993.0": 9007199254740992
  ".5_5e3": 550
  ".1e1_0": 1000000000
  "1e-400": 0
  "1e20": !float "1e+20"
  "1e21": !float "1e+21"
  "18446744073709551616": !float "1.8446744073709552e+19"
  "123456789012345678901234567890": !float "1.2345678901234568e+29"
  "0777777777777777777777777": !float "7.777777777777778e+23"
  "1.10": !float "1.1"
  "1.50": !float "1.5"
  "01.5": !float "1.5"
  "-1.5": !float "-1.5"
  "+1.5": !float "1.5"
  "1_.5": !float "1.5"
  ".5": !float "0.5"
  "-.5": !float "-0.5"
  "+.5": !float "0.5"
  "-._5": !float "-0.5"
  "-.5_5": !float "-0.55"
  ".1_1": !float "0.11"
  "1e-7": !float "1e-07"
  "0.1e-3": !float "0.0001"
  "4e-324": !float "5e-324"
  # no numbers, although they look like some
  "_1": "_1"
  "0o8": "0o8"
  "0o": "0o"
  "0x": "0x"
  "0xg": "0xg"
  "0x1p4": "0x1p4"
  "0x1.8": "0x1.8"
  "0b12": "0b12"
  "0b": "0b"
  "-0b+11": "-0b+11"
  "0d5": "0d5"
  "1f": "1f"
  "+-5": "+-5"
  "--5": "--5"
  "5-": "5-"
  "._5": "._5"
  ".1__1": ".1__1"
  ".1_": ".1_"
  "1.5.2": "1.5.2"
  "..5": "..5"
  ".e1": ".e1"
  ".": "."
  "..": ".."
  "+": "+"
  "-1-": "-1-"
  "1e": "1e"
  "e1": "e1"
  "1e1e1": "1e1e1"
  "$5": "$5"
  "5%": "5%"
  "1e400": "1e400"
  "-1e400": "-1e400"
  ".1e400": ".1e400"
  ".inf_": ".inf_"
  ".Nan": ".Nan"
  "inf": "inf"
  "nan": "nan"
  "Infinity": "Infinity"
  "NaN": "NaN"
  "1,5": "1,5"
  "1 2": "1 2"
  "12:30:45": "12:30:45"
  "1:2": "1:2"
  "2020-01-01": "2020-01-01"
  "2020-01-01 10:00:00": "2020-01-01 10:00:00"
  "2001-12-14t21:59:43.10-05:00": "2001-12-14t21:59:43.10-05:00"
  "1.2.3": "1.2.3"
  "10.0.0.1": "10.0.0.1"
  "0.0.0.0/0": "0.0.0.0/0"
  "٣": "٣"
  "½": "½"
  "1٣": "1٣"
  "=": "="
  "<<": "<<"
  "<3": "<3"
  "😀": "😀"
  "a#b": "a#b"
  "a:b": "a:b"
  ":a": ":a"
  "-a": "-a"
  "?a": "?a"
  # quotes
  "'5'": "5"
  "\"5\"": "5"
  "'y'": "y"
  "\"~\"": "~"
  "''": ""
  "\"\"": ""
  "'it''s'": "it's"
  "\"\\x41\\u00e9\\U0001F600\"": "Aé😀"
  "\"\\0\\a\\b\\e\\t\\n\\r\\N\\_\\L\\P\"": "\u0000\u0007\b\u001b\t\n\r\u0085\u00a0\u2028\u2029"
  # what Go's parser takes and libyaml does not, beside what only looks like it
  "\"it\\'s\"": "it's"
  "[\"\\'\", \"\\\\'\", \"\\\\\\'\", 'a\\', b\\'c, &q \"\\'\", *q]": ["'", "\\'", "\\'", "a\\", "b\\'c", "'", "'"]
  "[fd00::, 10.1.2.3, a :, 'b:,', fd01::]": ["fd00::", "10.1.2.3", "a :", "b:,", "fd01::"]
  "{a:, \"b\":, c: d:}": {"a:": null, "b": null, "c": "d:"}
  # values that a reading by Python's rules would take for others
  "+0xFFFFFFFFFFFFFFFF": "+0xFFFFFFFFFFFFFFFF"
  "!!binary 4oI=": "\ufffd\ufffd"
  "!<int> 5": "5"
  # tags: a custom tag gives a string, and a tag on a collection has no effect
  "! 5": "5"
  "! y": "y"
  "&a ! 5": "5"
  "&a ! \"5\"": "5"
  "! ~": "~"
  "! \"5\"": "5"
  "!foo bar": "bar"
  "!!foo 5": "5"
  "!<tag:yaml.org,2002:str> 5": "5"
  "!!str 5": "5"
  "!!str": ""
  "!!str ~": "~"
  "!!int \"3\"": 3
  "!!int 0x10": 16
  "!!float 3": 3
  "!!float 5.5": !float "5.5"
  "!!float \"5\"": 5
  "!!bool \"yes\"": true
  "!!bool y": true
  "!!null \"\"": null
  "!!null ~": null
  "!!timestamp 2020-01-01": "2020-01-01"
  "!!binary aGk=": "hi"
  "!!binary /w==": "\ufffd"
  "!!value =": "="
  "!!seq [5]": [5]
  "!!str [5]": [5]
  "!foo {a: 5}": {"a": 5}
  "!!set {a, b}": {"a": null, "b": null}
  # collections, anchors, comments
  "{}": {}
  "[]": []
  "[ ]": []
  "{a}": {"a": null}
  "{a: }": {"a": null}
  "{\"a\":1}": {"a": 1}
  "[a: 1, b]": [{"a": 1}, "b"]
  "[a,b,]": ["a", "b"]
  "{a: [b, {c: d}]}": {"a": ["b", {"c": "d"}]}
  "&a x": "x"
  "&a": null
  "[&a 1, *a]": [1, 1]
  "[&a {x: 1}, *a]": [{"x": 1}, {"x": 1}]
  "[&a 1, &a 2, *a]": [1, 2, 2]
  "{&a k: v, *a : w}": {"k": "w"}
  "a # c": "a"
  "\"a\"#c": "a"
  "a\tb": "a\tb"
  "\u00a0x": "\u00a0x"
  "\"a\u2028b\"": "a\u2028b"
  "\"a\rb\"": "a b"
  "\"a\\\n   b\"": "ab"
  "'a\n\n   b'": "a\nb"
  "a\n   b": "a b"
  # merge keys: a merge overrides the keys and the merges before it
  "{<<: {a: 2, b: 3}, a: 1}": {"a": 1, "b": 3}
  "{a: 1, <<: {a: 2, b: 3}}": {"a": 2, "b": 3}
  "{<<: {a: 1}, <<: {a: 2}}": {"a": 2}
  "{<<: [{a: 1}, {a: 2, b: 5}]}": {"a": 1, "b": 5}
  "[&m {a: 1, b: {c: 2}}, {<<: *m, a: 3}]": [{"a": 1, "b": {"c": 2}}, {"a": 3, "b": {"c": 2}}]
  "{!!merge <<: {a: 1}}": {"a": 1}
  "{\"<<\": {a: 1}}": {"<<": {"a": 1}}
  "{!!str <<: {a: 1}}": {"<<": {"a": 1}}
  # repeated keys: the last one wins
  "{a: 1, a: 2}": {"a": 2}
  "{1: a, 0x1: b}": {"1": "b"}
  "{y: a, true: b}": {"true": "b"}
  # block scalars
  "|\n   a\n   b": "a\nb\n"
  "|-\n   a": "a"
  "|+\n   a\n": "a\n\n"
  "|2\n     a": " a\n"
  "|\n   a\u2028   b": "a\u2028b\n"
  "|\n   a\u0085   b": "a\nb\n"
  ">\n   a\n   b\n\n   c": "a b\nc\n"

# A key as it is written in a file, and the string that it becomes.
keys:
  "y": "true"
  "on": "true"
  "true": "true"
  "TRUE": "true"
  "n": "false"
  "Off": "false"
  "false": "false"
  "yEs": "yEs"
  "a b": "a b"
  "😀": "😀"
  "=": "="
  "12:30:45": "12:30:45"
  "2020-01-01": "2020-01-01"
  "10.0.0.1": "10.0.0.1"
  "app.kubernetes.io/name": "app.kubernetes.io/name"
  "5": "5"
  "+5": "5"
  "-0": "0"
  "08": "8"
  "012": "10"
  "0x1F": "31"
  "1_000": "1000"
  "9223372036854775807": "9223372036854775807"
  "-9223372036854775808": "-9223372036854775808"
  # floats are written with 32 bits
  "0.0": "0"
  "-0.0": "-0"
  "1.0": "1"
  "1.10": "1.1"
  "-1.50": "-1.5"
  ".5": "0.5"
  ".1_1": "0.11"
  "0.0001": "0.0001"
  "1.5e-5": "1.5e-05"
  "1e-7": "1e-07"
  "1e3": "1000"
  "100000.5": "100000.5"
  "999999.5": "999999.5"
  "1234567.5": "1.2345675e+06"
  "1e18": "1e+18"
  "-9223372036854775809": "-9.223372e+18"
  "18446744073709551616": "1.8446744e+19"
  "0777777777777777777777777": "7.777778e+23"
  "123456789012345678901234567890": "1.2345679e+29"
  "4e-324": "0"
  "1e300": ".inf"
  "-1e300": "-.inf"
  "1e400": "1e400"
  ".inf": ".inf"
  "+.Inf": ".inf"
  "-.inf": "-.inf"
  ".nan": ".nan"
  # quotes, tags, anchors
  "\"5\"": "5"
  "'y'": "y"
  "\"~\"": "~"
  "\"\"": ""
  "\"\\u00e9\"": "é"
  "! 5": "5"
  "! y": "y"
  "&a ! 5": "5"
  "!!str 5": "5"
  "!!str ~": "~"
  "!!int \"5\"": "5"
  "!!float 5": "5"
  "!!binary aGk=": "hi"
  "&a k": "k"

# Values that neither kubectl nor Sluiceway reads.
refused:
  - ".inf"
  - "-.Inf"
  - "+.INF"
  - ".nan"
  - ".NaN"
  - "!!float .inf"
  - "!!int 1.0"
  - "!!int x"
  - "!!bool 1"
  - "!!null x"
  - "!!float 1e400"
  - "!!timestamp 5"
  - "!!float y"
  - "!!binary \"%%\""
  - "!!binary aGk"
  - "!!binary \"aG k=\""
  - "*a"
  - "[*a, &a 1]"
  - "&a [*a]"
  - "&a {x: *a}"
  - "{<<: 5}"
  - "{<<: [5]}"
  - "{<<: [[{a: 1}]]}"
  - "{&m a: 1, <<: *m}"
  - "{~: b}"
  - "{null: b}"
  - "{? [a] : b}"
  - "{? {a: 1} : b}"
  - "{18446744073709551615: b}"
  - "{0xFFFFFFFFFFFFFFFF: b}"
  - "@a"
  - "`a"
  - "%a"
  - "a: b"
  - "- - -a: b: c"
  - "[a"
  - "{a"
  - "'a"
  - "\"a"
  - "a\u2028b"
  - "\u0085x"
  - "\u007f"
  - "\u0007"
  - "\ufffe"
  - "\"\\ud83d\\ude00\""
  - "\"\\q\""
  - "a: # c"
  - "\n\t- a"

# Values that kubectl reads with the comma in the tag, and so with one item less. No other parser does: refused.
refused_here:
  - "[!a, 5]"
  - "[!, 5]"
  - "[!!str, {a: 5}]"
  - "[&a !, 5]"

# Values that only kubectl refuses. They can never be deployed, so Sluiceway's reading doesn't matter.
refused_by_kubectl:
  "\"\\/\"": "/"
  "!!timestamp foo": "foo"
  "!!float 18446744073709551615": !float "1.8446744073709552e+19"

# Maps with two keys that become the same string. kubectl keeps one at random, and Sluiceway refuses them.
ambiguous_keys:
  - "{1: a, \"1\": b}"
  - "{\"1\": b, 1: a}"
  - "{1: a, 1.0: b}"
  - "{y: a, \"true\": b}"
  - "{.inf: a, \".inf\": b}"
  - "{-0.0: a, 0.0: b}"
  - "{1e300: a, .inf: b}"
  - "{.nan: a, .nan: b}"

# Numbers that kubectl rounds to a float of 64 bits. Sluiceway keeps the whole ones exactly, so that no two become equal.
past_int64:
  "9223372036854775808": 9223372036854775808
  "18446744073709551615": 18446744073709551615
  "0x8000000000000000": 9223372036854775808
  "0xFFFFFFFFFFFFFFFF": 18446744073709551615
  "!!int 18446744073709551615": 18446744073709551615
  "9.3e18": !float "9.3e+18"
  "1e19": !float "1e+19"

# The remaining cases are whole files. They are not checked against the real kubectl.

# Files without a document.
empty:
  - ""
  - "\n"
  - "# nothing\n"
  - "---\n"
  - "---\n---\n"
  - "null\n"
  - "~"
  - "\ufeff"

# Byte order marks, line ends and document marks do not matter: each is {a: 1, b: 2}.
same_document:
  - "a: 1\r\nb: 2\r\n"
  - "\ufeffa: 1\nb: 2"
  - "--- # x\na: 1\nb: 2\n...\n"
  - "a: 1\rb: 2\r"

# Refused if only a single document is allowed.
two_documents:
  - "a: 1\n---\nb: 2\n"
  - "a: 1\n...\n---\nb: 2\n"
  - "a: 1\n--- b\n"
  - "a: 1\r---\rb: 2"

# A file that is refused, and the line that the error names.
refused_at_line:
  "a: 1\nb: .inf\n": 2
  "a: 1\n\n\nb: !!int x\n": 4
  "a:\n  b:\n    ~: 1\n": 3
  "a: 1\nb: @\n": 2
  "a: \u0007\n": 1
  "a: 1\nb: \u0007\n": 2
  "a: 1\n1: x\n\"1\": y\n": 3
  "b: 1\na: &a\n- *a\n": 2

# Refused in kubectl's output, because kubectl never prints them.
anchors_and_tags:
  - "a: &x 1\n"
  - "a: &x {b: 1}\n"
  - "&x a: 1\n"
  - "- &x [1]\n- *x\n"
  - "a: &x 1\nb: *x\n"
  - "{\"a\":&x 1}"
  - "\ufeff&x a"
  - "a: !foo 1\n"
  - "a: !!str 1\n"
  - "a: !foo {b: 1}\n"
  - "a: !!seq [b]\n"
  - "!!str a: 1\n"
  - "a: ! 5\n"
  - "--- !foo\na: 1\n"

# Accepted in kubectl's output.
like_anchors_and_tags:
  - "a: b &c\n"
  - "a: 'x &y'\n"
  - "a: |\n  if a && b; then &x\n  &y\n"
  - "a: b*c\nc: '*'\n"
  - "a: hello! you\n"
  - "a: 'x ! y'\n"
  - "\"&a\": \"*a\"\n"
