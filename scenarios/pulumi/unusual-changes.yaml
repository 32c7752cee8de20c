description: >-
  Changes that providers report in unusual ways, and values that must be hidden although Pulumi does not mark them. Each
  resource is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
showValues: [length, copy, title]
stacks:
  - {path: lab, name: dev, tool: pulumi, set: {'shelf:zone': north, passwords: {value: [CANARY-secret-in-list]}}}
steps:
  - write: lab/__main__.py
    text: |
      import json

      import pulumi
      from shelf import EDITED, change, crate, declare, item

      secret, text = pulumi.Output.secret, change("old", "new")
      hooks = pulumi.ResourceHookBinding(after_update=[pulumi.ResourceHook("log", lambda _: None)])

      def component(name, kind="lab:index:Desk", **inputs):
          return declare(pulumi.ComponentResource, kind, name, None, inputs)

      source = item("default", text=text, name="fixed")
      unknown = source.revision

      # Providers, imports and options.
      first, second = (declare(pulumi.ProviderResource, "shelf", name, None, {}) for name in ("first", "second"))
      item("other-provider", {"provider": change(first, second)})
      item("unchanged-with-other-default-provider", change({}, {"version": "1.0.0"}))
      item("replaced-by-import", change({}, {"import_": "spare-1", "protect": True}))
      item("replaced-by-read", change({}, {"id": "spare-2"}))
      item("unknown-trigger", {"replacement_trigger": change("1", unknown)})
      alias = change({}, {"aliases": [pulumi.Alias("a-old-name")]})
      moved = declare(pulumi.ComponentResource, "lab:index:Desk", change("a-old-name", "z-new-name"), alias, {})
      crate("unchanged-with-references", {"replace_with": [moved, component("kept")]}, **dict.fromkeys("abcde", source.name))

      # No code runs for these, except for the delete. The provider ignores `length` and `revision`.
      crate("only-protected", {"protect": EDITED, "hooks": hooks}, length=change(1, 2), revision=unknown, __provider="code")
      crate("let-go", change({"hooks": hooks}, {"id": "let-go-1"}), __provider="code")
      component("component", size=text, __provider="code")
      if not EDITED:
          crate("deleted", __provider="code")

      # Paths as providers report them.
      crate("added-after-dot", style="dotted", labels=change({"a": "1"}, {"a": "1", "b.c": "2"}))
      crate("replaced-by-nested-key", shelf={"row": text}, __defaults=["title"], title=change("old", "replaced-by-1a2b3c4"))
      crate("reports-outputs", reports=["length", "revision"], text=change("short", "much longer"))
      crate("reports-new-inputs", reports=["length", "revision"], length=change(None, 5), revision=change(None, 7))
      # One at a time, because a plan lists removed inputs in any order.
      crate("reports-removed-input", reports=["length"], length=change(5, None))
      crate("reports-removed-input-of-unknown-output", reports=["revision"], revision=change(7, None))
      crate("reports-equal-inputs", reports=["length", "revision.a"], text="abc", length=1, revision={"a": 1})
      crate(
          "reports-odd-paths",
          reports=["labels", "labels.a", "tags.[0]", "absent.key", "limits.size", "was[0]", "becomes[0]"],
          labels={"a": text},
          tags=[text],
          limits=change({"size": 1}, unknown),
          was=change(["a"], 1),
          becomes=change(1, ["a"]),
      )
      crate(
          "lists",
          noShorter=change(["a", "b"], ["b", "c"]),
          middle=change([*"abc"], [*"axbc"]),
          nested=[{"ports": change([1, 2], [0, 1, 2])}],
          grows=change([*"abcdefg"], [*"axbcdefgy"]),
          shrinks=change([*"axbcdefgy"], [*"abcdefg"]),
      )

      # Secrets without a mark.
      crate(
          "loses-marks",
          labels={"key": change(secret("CANARY-secret-old"), "CANARY-secret-in-map")},
          rules=[{"key": change(secret("CANARY-secret-old"), "CANARY-secret-in-item")}, secret("CANARY-secret-kept")],
          copy=change("old", "CANARY-secret-in-map"),
          beside={"CANARY-secret-in-map": "1", "plain": text},
      )
      if EDITED:
          signature = {"4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270"}
          settings = json.dumps({"login": {**signature, "value": "CANARY-secret-in-json"}})
          crate("marks-in-strings", settings=settings, arn="arn:04da6b54-80e4-46f7-96ec-b56ff0331ba9:lamp")
          item("secret-output", {"additional_secret_outputs": ["text"]}, text="CANARY-secret-output")
          component("secret", "kubernetes:core/v1:Secret", data={"a": "CANARY-secret-1"}, stringData={"a": "CANARY-secret-2"})
          component("patch", "kubernetes:core/v1:SecretPatch", data={"a": "CANARY-secret-3"}, stringData={"a": "CANARY-secret-4"})
          component("hashed-asset", box=pulumi.StringAsset("CANARY-secret-text"))
          pulumi.log.info("this is progress, and is not logged", ephemeral=True)
          pulumi.log.info(" ")
      pulumi.export("nothing", None)
  - outside: [shelf, set, spare-1, '{}']
  - outside: [shelf, set, spare-2, '{}']
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - preview: recorded
