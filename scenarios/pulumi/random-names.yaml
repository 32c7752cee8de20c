description: >-
  Names with a random part, which an approval leaves out, and names that only look so. A deploy with another hash tells
  whether the program itself is random.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
showValues: [text]
steps:
  - write: lab/__main__.py
    text: |
      from shelf import EDITED, STACK, change, crate, item, random_word

      if STACK == "suffix":
          name = f"suffixed-{random_word()}"
          if EDITED:
              crate("suffixed", name=name)
              crate("vouched-for", title="vouched-for-1a2b3c4", __defaults=["title"])
              crate("commit-id", name="commit-id-5d6e7f8", imageName="commit-id-5d6e7f8")
              crate("queue", name=f"queue-{random_word()}.fifo")
              crate("Shortened_By-Provider", bucket=f"SHORTENEDby{random_word()}")
              crate("kubernetes", metadata={"name": f"kubernetes-{random_word()}"})
              # These count although they are random: no provider would make them.
              crate("no-name-key", text=f"no-name-key-{random_word()}")
              crate("other-start", name=f"unrelated-{random_word()}", id_=random_word())
              crate("own-word-9a8b7c6", name="own-word-9a8b7c6", __defaults=["name"])
          crate("replaced", shelf=change("north", "south"), name=f"replaced-{random_word()}")
          crate("updated", name=f"updated-{random_word()}", text=change("old", "shown"))
          item("value-is-not-shown", text=change("old", f"arn:{name}"))
      if STACK == "pattern":
          crate("Web-App", name=f"x{random_word()}y-fixed-WEB-app")
          crate("not-vouched-for", name="not-vouched-for-1a2b3c4", __defaults=["name"])
          crate("other-name", name=f"unrelated-{random_word()}")
          crate("-", name=f"x{random_word()}")
      if STACK == "random-value":
          item("steady", text="same")
          item("unsteady", text=random_word())
      if STACK == "steady":
          item("steady", text="same")
  - remove: lab/Pulumi.dev.yaml
  - write: lab/Pulumi.suffix.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - outside: [pulumi, stack, init, suffix, --cwd=lab]
  - {write: lab/Pulumi.pattern.yaml, text: *salt}
  - outside: [pulumi, stack, init, pattern, --cwd=lab]
  - {write: lab/Pulumi.random-value.yaml, text: *salt}
  - outside: [pulumi, stack, init, random-value, --cwd=lab]
  - {write: lab/Pulumi.steady.yaml, text: *salt}
  - outside: [pulumi, stack, init, steady, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=suffix, --cwd=lab]
  - edit: lab/Pulumi.pattern.yaml
    old: "==\n"
    new: "==\nconfig: {'pulumi:autonaming': {pattern: '${alphanum(9)}-fixed-${name}'}}\n"
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - {preview: recorded, name: suffix, stack: 'lab:suffix'}
  - preview: recorded
    name: pattern
    stack: lab:pattern
    environment: {SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586}
  - {deploy: recorded, name: random-value, stack: 'lab:random-value', hash: 0123456789abcdef}
  - {deploy: recorded, name: steady, stack: 'lab:steady', hash: 0123456789abcdef}
