# Texts that look like YAML or like a diff, for keys and values.

hostile:
- ''
- ' '
- '  '
- "\n"
- "\n\n"
- "a\n"
- |-
  a
  b
- |
  a

  b
- " a\n"
- |2-

   a
- "a\n\n"
- "a \nb"
- "\ta\nb"
- |
  a: b
  c: d
- y
- n
- 'on'
- 'yes'
- 'true'
- 'null'
- '~'
- '5'
- '1.5'
- 1e3
- '0x1'
- '2020-01-01'
- '12:30:45'
- '='
- '<<'
- '.inf'
- '---'
- '--- a'
- '...'
- |
  --- a
  +++ b
  @@ -1 +1 @@
- diff a b
- '@@ -1,2 +1,2 @@'
- '- a'
- '-'
- '? a'
- ': a'
- 'a:'
- '# a'
- 'a # b'
- 'a #'
- '&a'
- '*a'
- '!a'
- '! a'
- '%a'
- '@a'
- '`a'
- '{a'
- '[a'
- a]
- '"'
- ''''
- it's
- '"a"'
- a, b
- "\xE9\U0001F600"
- "\N"
- "a\Nb"
- "a\Lb"
- "a\L\nb"
- "\uFEFF"
- "a\rb"
- "a\r\nb"
- "\0"
- "\a"
- \ No newline at end of file
- \
- a\nb
- xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
- 'word word word word word word word word word word word word word word word word word word word word word word word word word word word word word word '
- 'word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  word  '
- '"w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" "w" '
- "\xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: \xE9: "
