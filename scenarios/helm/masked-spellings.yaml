description: >-
  A chart fails with the values of a Secret and of a values file in every spelling that is masked, one to a line, and
  with near misses that stay readable. Other charts fail with values of several lines. The word `hide` must reach no log.
example: helm-basic
repository: octo-org/shop
showInternals: true
stacks:
  - {path: secrets, tool: helm, options: {release: secrets, namespace: shop, chart: ./}}
  - {path: spellings, tool: helm, options: {release: spellings, namespace: shop, chart: ./}}
  - {path: warning-of-lines, tool: helm, options: {release: warning-of-lines, namespace: shop, chart: ./}}
  - {path: unclosed, tool: helm, options: {release: unclosed, namespace: shop, chart: ./}}
  - {path: escaped, tool: helm, options: {release: escaped, namespace: shop, chart: ./}}
  - {path: values-clash, tool: helm, options: {release: values-clash, namespace: shop, chart: ./, valuesFiles: [given.yaml]}}
steps:
  - {write: secrets/Chart.yaml, text: '{apiVersion: v2, name: secrets, version: 1.0.0}'}
  - write: secrets/values.yaml
    text: |
      maybe: 'may???>>>~be!'
      lineEnd: "with-a-line-end\n"
      words: [text, note, text-2, note9, front, store, back, back-door, room]
  - write: secrets/templates/objects.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata: {name: a-real-secret-name}
      data:
        hard: Q0FOQVJZLW1haWwnIlw8IH7DqQEff8KAwp/CoOKAi++7v++/vu+/v/CQgIDwn5iA86CAgXo=
        delete: Q0FOQVJZLW1haWx/ZGVsZXRl
      stringData:
        angle: "CANARY-mail<angle"
        quote: "CANARY-mail\"<quote"
        backslash: "CANARY-mail\\backslash"
        lines: "CANARY-mail-one\n  CANARY-mail-two\nab\n"
        short-lines: "ab\ncd\nef"
        padded: " CANARY-mail-padded\n"
        short-padded: "  xyz  "
        four: "wxyz"
        three: "abc"
        encoded: "open???>>>~sesame"
        plus: "plus+sign/and"
        plus-and-space: "one+two three"
        spaced: "two words/here"
        left: "overlap-middle"
        right: "middle-end"
        inner: "lap-mid"
        around-a-gap: "before [\"inside\"] after"
        escape: "colour\u001b[31mless"
        in-a-name: "real-secret"
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: front-store-back}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: the-front-store-back-room}
  - {write: spellings/Chart.yaml, text: '{apiVersion: v2, name: spellings, version: 1.0.0}'}
  - write: spellings/error.txt
    text: "\n\
      plain -> CANARY-mail'\"\\< ~\u00e9\u0001\u001f\u007f\u0080\u009f\u00a0\u200b\ufeff\ufffe\uffff\U00010000\U0001f600\U000e0001z |\n\
      quotes doubled -> CANARY-mail''\"\\< ~\u00e9\u0001\u001f\u007f\u0080\u009f\u00a0\u200b\ufeff\ufffe\uffff\U00010000\U0001f600\U000e0001z |\n\
      JSON -> CANARY-mail'\\\"\\\\< ~\u00e9\\u0001\\u001f\u007f\u0080\u009f\u00a0\u200b\ufeff\ufffe\uffff\U00010000\U0001f600\U000e0001z |\n\
      JSON of Go -> CANARY-mail'\\\"\\\\\\u003c ~\u00e9\\u0001\\u001f\u007f\u0080\u009f\u00a0\u200b\ufeff\ufffe\uffff\U00010000\U0001f600\U000e0001z |\n\
      JSON in ASCII -> CANARY-mail'\\\"\\\\< ~\\u00e9\\u0001\\u001f\\u007f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff\\ud800\\udc00\\ud83d\\ude00\\udb40\\udc01z |\n\
      Go-quoted -> CANARY-mail'\\\"\\\\< ~\u00e9\\x01\\x1f\\x7f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff\U00010000\U0001f600\\U000e0001z |\n\
      JSON in JSON -> CANARY-mail'\\\\\\\"\\\\\\\\< ~\u00e9\\\\u0001\\\\u001f\u007f\u0080\u009f\u00a0\u200b\ufeff\ufffe\uffff\U00010000\U0001f600\U000e0001z |\n\
      JSON of Go, Go-quoted -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~\u00e9\\\\u0001\\\\u001f\\x7f\\u0080\\u009f\\u00a0\\u200b\\ufeff\\ufffe\\uffff\U00010000\U0001f600\\U000e0001z |\n\
      quotes doubled, in YAML -> CANARY-mail''\\\"\\\\< ~\u00e9\\x01\\x1F\\x7F\\x80\\x9F\u00a0\u200b\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      JSON in JSON in YAML -> CANARY-mail'\\\\\\\\\\\\\\\"\\\\\\\\\\\\\\\\< ~\u00e9\\\\\\\\u0001\\\\\\\\u001f\\x7F\\x80\\x9F\u00a0\u200b\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      Go-quoted in YAML -> CANARY-mail'\\\\\\\"\\\\\\\\< ~\u00e9\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff\\U00010000\\U0001F600\\\\U000e0001z |\n\
      Go-quoted in JSON of Go -> CANARY-mail'\\\\\\\"\\\\\\\\\\u003c ~\u00e9\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff\U00010000\U0001f600\\\\U000e0001z |\n\
      Go-quoted twice -> CANARY-mail'\\\\\\\"\\\\\\\\< ~\u00e9\\\\x01\\\\x1f\\\\x7f\\\\u0080\\\\u009f\\\\u00a0\\\\u200b\\\\ufeff\\\\ufffe\\\\uffff\U00010000\U0001f600\\\\U000e0001z |\n\
      JSON of Go in JSON -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~\u00e9\\\\u0001\\\\u001f\u007f\u0080\u009f\u00a0\u200b\ufeff\ufffe\uffff\U00010000\U0001f600\U000e0001z |\n\
      YAML -> CANARY-mail'\\\"\\\\< ~\u00e9\\x01\\x1F\\x7F\\x80\\x9F\u00a0\u200b\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      JSON of Go in YAML -> CANARY-mail'\\\\\\\"\\\\\\\\\\\\u003c ~\u00e9\\\\u0001\\\\u001f\\x7F\\x80\\x9F\u00a0\u200b\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      YAML in ASCII -> CANARY-mail'\\\"\\\\< ~\\xE9\\x01\\x1F\\x7F\\x80\\x9F\\_\\u200B\\uFEFF\\uFFFE\\uFFFF\\U00010000\\U0001F600\\U000E0001z |\n\
      only a backslash to quote -> CANARY-mail\\\\u003cangle |\n\
      only a quote to quote -> CANARY-mail\\\\\\\"\\u003cquote |\n\
      only a control to quote -> CANARY-mail\\x7fdelete |\n\
      backslash escaped three times -> CANARY-mail\\\\\\\\\\\\\\\\backslash |\n\
      one line -> CANARY-mail-two |\n\
      all lines in JSON -> CANARY-mail-one\\n  CANARY-mail-two\\nab\\n |\n\
      short lines in JSON -> ab\\ncd\\nef |\n\
      padded, in base64 -> IENBTkFSWS1tYWlsLXBhZGRlZAo= |\n\
      stripped, within base64 -> dTpDQU5BUlktbWFpbC1wYWRkZWRAaG9zdA== |\n\
      padded, in JSON ->  CANARY-mail-padded\\n |\n\
      short but for its padding, stays ->   xyz  ICB4eXogIA== |\n\
      three stay -> abc YWJj eGFiY3g= YWJjYWJj |\n\
      four go -> wxyz |\n\
      four within base64 -> dXd4eXp1dQ== |\n\
      its colour removed -> colourless |\n\
      overlapping -> overlap-middle-end |\n\
      adjacent -> wxyzwxyz |\n\
      around what the sieve finds -> before [\"inside\"] after |\n\
      percent -> a%20b=two%20words%2Fhere&after |\n\
      percent after two bytes -> %C3%A9%FFtwo words%2Fhere%C3%A9 |\n\
      percent twice -> two%2520words%252Fhere |\n\
      percent three times, stays -> two%252520words%25252Fhere |\n\
      plus for space -> two+words/here |\n\
      plus and percent -> two+words%2Fhere |\n\
      plus for space beside an encoded plus -> one%2Btwo+three |\n\
      run behind another -> YQ==b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      plus as itself -> plus+sign%2Fand |\n\
      two in one run -> d3h5ei4ud3h5ei4u next |\n\
      runs that touch -> dXd4eXp1dQ==d3h5enV1 |\n\
      a run that only starts the same -> d3h5 b3Blbj8/Pz4+Pn5zZXNhbWU= |\n\
      within base64 at 0 -> dXV1b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      within base64 for URLs at 0 -> dXV1b3Blbj8_Pz4-Pn5zZXNhbWVAaG9zdA== |\n\
      first letter differs at 0, stays -> dXV1A3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== |\n\
      last letter differs at 0, stays -> dXV1b3Blbj8/Pz4+Pn5zZXNhbAVAaG9zdA== |\n\
      within base64 at 1 -> dXV1dW9wZW4/Pz8+Pj5+c2VzYW1lQGhvc3Q= |\n\
      within base64 for URLs at 1 -> dXV1dW9wZW4_Pz8-Pj5-c2VzYW1lQGhvc3Q= |\n\
      first letter differs at 1, stays -> dXV1dWAwZW4/Pz8+Pj5+c2VzYW1lQGhvc3Q= |\n\
      last letter differs at 1, stays -> dXV1dW9wZW4/Pz8+Pj5+c2VzYW1AQGhvc3Q= |\n\
      within base64 at 2 -> dXV1dXVvcGVuPz8/Pj4+fnNlc2FtZUBob3N0 |\n\
      within base64 for URLs at 2 -> dXV1dXVvcGVuPz8_Pj4-fnNlc2FtZUBob3N0 |\n\
      first letter differs at 2, stays -> dXV1dXVAcGVuPz8/Pj4+fnNlc2FtZUBob3N0 |\n\
      last letter differs at 2, stays -> dXV1dXVvcGVuPz8/Pj4+fnNlc2FtAUBob3N0 |\n\
      maybe -> may???>>>~be! |\n\
      maybe in base64 -> bWF5Pz8/Pj4+fmJlIQ== |\n\
      maybe unpadded -> bWF5Pz8/Pj4+fmJlIQ |\n\
      maybe for URLs -> bWF5Pz8_Pj4-fmJlIQ== |\n\
      maybe stripped in base64 -> d2l0aC1hLWxpbmUtZW5k |\n\
      maybe with its line end in base64 -> d2l0aC1hLWxpbmUtZW5kCg== |\n\
      maybe within base64, stays -> dW1heT8/Pz4+Pn5iZSF1 |\n\
      maybe percent-encoded, stays -> may%3F??>>>~be! |\n\
      word -> text text. |\n\
      word that ends a longer one, stays -> context |\n\
      word that starts a longer one, stays -> texture |\n\
      no plain word in a longer one -> xtext-2x |\n\
      words joined -> textnote |\n\
      word after an escape -> \\ntext \\u003ctext %2Ftext |\n\
      word after a long colour -> [38;2;255;255;255;1;4;5mtext |\n\
      word after a longer one, stays -> [38;2;255;255;255;1;4;53mtext |\n\
      word before one letter, stays -> texts |\n\
      word that starts as a plain one -> xnote9x |\n\
      in names, stays -> front-store-back front-store-back |\n\
      beside a name -> front front-store-back back |\n\
      longer than a name -> front-store-back-door |\n\
      in a name that holds another, stays -> the-front-store-back-room |\n\
      real secret in a name -> a-real-secret-name |\n\
      text at the start of a line\n\
      atext at the start of a line stays\n\
      b3Blbj8/Pz4+Pn5zZXNhbWVAaG9zdA== at the start of a line\n\
      two words%2Fhere at the start of a line\n\
      at the end of a line wxyz\n\
      percent at the end two words%2Fhere\n\
      login https://name:hide@example.com |\n\
      cut wxyz then unknown anchor 'hide wxyz\n\
      cannot unmarshal !!str `hide\n\
      overlapping a cut middle-endunknown anchor 'hide\n\
      "
  - write: spellings/templates/fail.yaml
    text: |
      {{ fail (.Files.Get "error.txt") }}
  - {write: warning-of-lines/Chart.yaml, text: '{apiVersion: v2, name: warning-of-lines, version: 1.0.0}'}
  - write: warning-of-lines/error.txt
    text: |

      Ignoring non-table value (hide)
      hide, since a line of the value may end with a bracket
      Error: stays
      Ignoring non-table value (hide
      Error: hide
      hide)
      hide
      coalesce.go:1: stays
      level=WARN msg="Invalid value: \"hide\": hide"
      level=WARN msg="ends with its line [\"hide\"] hide"
      Warning: ends with its line map[hide] hide
      Invalid value: "hide": said again as hide and as hidehide
      Invalid value: "abc": abc stays
      Invalid value: 1234567: 23456 stays
      Invalid value: "hide", then [1,2] and Invalid value: because of a rule, then {"a": 1} stays
      Invalid value: v1.Key{Name:"hide", List:[]string{"}"}} stays
      @@ -1,2 +1,2 @@
        "Context": "hide",
      - "Image": "hide",
      + hide

       && stays
      - stays: the diff is over
      Invalid value: -hide
      hide
  - write: warning-of-lines/templates/fail.yaml
    text: |
      {{ fail (.Files.Get "error.txt") }}
  - {write: unclosed/Chart.yaml, text: '{apiVersion: v2, name: unclosed, version: 1.0.0}'}
  - write: unclosed/error.txt
    text: |

      stays {"a": ["hide"
      hide
  - write: unclosed/templates/fail.yaml
    text: |
      {{ fail (.Files.Get "error.txt") }}
  - {write: escaped/Chart.yaml, text: '{apiVersion: v2, name: escaped, version: 1.0.0}'}
  - write: escaped/error.txt
    text: |

      stays [\"hide\"] hide
      hide
  - write: escaped/templates/fail.yaml
    text: |
      {{ fail (.Files.Get "error.txt") }}
  - {write: values-clash/Chart.yaml, text: '{apiVersion: v2, name: values-clash, version: 1.0.0}'}
  - write: values-clash/values.yaml
    text: |
      port: {number: 1}
      limits: |
        CANARY-mail-first)
        CANARY-mail-second
  - write: values-clash/given.yaml
    text: |
      port: CANARY-mail-port
      limits: {cpu: 1}
  - write: values-clash/templates/object.yaml
    text: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: clash}}
  - preview: recorded
