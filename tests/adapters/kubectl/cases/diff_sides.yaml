# Cases of test_diff_sides.py, by the name of the test.

yaml_in_other_styles_is_compared_correctly:
- live: |
    y: 1
    b: 1
  merged: "b: 2\n"
- live: |
    on: 1
    b: 1
  merged: |
    on: 2
    b: 1
- live: "a: 1\rb: 2\n"
  merged: "a: 1\n"
- live: "a: x\Lb: 2\n"
  merged: "a: x\n"
- live: |
    a: "x
    b: y"
  merged: |
    a: 1
    b: 2
- live: |
    a: "x
      b"
    c: 1
  merged: |
    a: "x
      d"
    c: 1
- live: |
    a: |+
      x

    b: 1
  merged: |
    a: |+
      x
    b: 1
- live: |-
    a: |+
      x
  merged: |+
    a: |+
      x

- live: |
    a:
    - b: 1
      c: 2
    - d
  merged: |
    a:
    - b: 1
    - d
- live: |
    a:
      b: {}
  merged: |
    a:
      b:
        c: 1
- live: |
    a:
      b: []
  merged: |
    a:
      b:
      - 1
- live: "a: {b: 1}\n"
  merged: "a: {b: 2}\n"
- live: |
    a:
        b: 1
  merged: |
    a:
        b: 2
- live: "a: 1 # x\n"
  merged: "a: 1 # y\n"
- live: |
    # c
    a: 1
  merged: "a: 2\n"
- live: "a:\n"
  merged: "a: {}\n"
- live: "a: 08\n"
  merged: "a: \"08\"\n"
- live: "a: 1\n"
  merged: "a: \"1\"\n"
- live: "a: true\n"
  merged: "a: \"true\"\n"
- live: "a: null\n"
  merged: "b: null\n"
- live: |
    <<:
      a: 1
  merged: "a: 1\n"
- live: |
    a:
    - |
      b: 1
    c: 1
  merged: |
    a:
    - |
      b: 2
    c: 1

lines:
- 'a: 1'
- 'b: x'
- '  a: 1'
- '  b: x'
- '    a: 1'
- '- a'
- '- a: 1'
- '  - b'
- '-'
- 'y: 1'
- 'on: 2'
- 'a:'
- 'b:'
- '  a:'
- '  b:'
- 'a: |'
- '  b: |-'
- '  text'
- '    text'
- 'a: "x'
- 'b: y"'
- 'a: [1,'
- 'b: 2]'
- '# c'
- '...'
- '---'
- 'a: &x 1'
- 'b: *x'
- 'a: !!str 1'
- '? a'
- ': b'
- ''
- '  '
- "a: 1\rb: 2"
- "a: x\Lb: 2"
- "\ta: 1"
- "a:\t1"
- 'a:  1'
- 'a : 1'
- '<<: {a: 1}'
- 'a: {}'
- '  b: []'
- 'a: .inf'
- 'a: 08'
- 'metadata:'
- '  name: x'
- 'kind: W'
- 'x  a: 1'
- '1: x'
- 'a.b/c: 1'
