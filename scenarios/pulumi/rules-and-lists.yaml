description: >-
  What `protect` and `autoDeploy` need to know, and lists whose items shift. Each stack and each resource is a case, and
  its name says which.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
values: true
showValues: ['tags[*]', 'rules[*].port']
stacks:
  - {path: lab, name: lists, tool: pulumi, protect: ["*::deleted-with-*"]}
  - {path: lab, name: by-rule, tool: pulumi, autoDeploy: [{op: update, paths: [text]}]}
steps:
  - write: lab/__main__.py
    text: |
      import pulumi
      from shelf import EDITED, STACK, change, crate, item

      def rule(port, source="10.0.0.0/16", **more):
          return {"port": port, "source": source, "protocol": "tcp", **more}

      if STACK == "by-rule":
          item("updated", text=change("old", "new"))
          item("unchanged")
      else:
          item("inserted", tags=change(["a", "b", "c"], ["x", "a", "b", "c"]))
          item("removed", tags=change(["x", "a", "b"], ["a", "b"]))
          item("reordered", tags=change(["a", "b", "c"], ["c", "a", "b"]))
          item("not-shifted", tags=change(["a", "b"], ["a", "c", "d"]))
          secret = pulumi.Output.secret("CANARY-secret-in-list")
          item("shifted-secret", tags=change([secret, "p"], ["q", secret, "p"]))
          crate("rules", rules=change(
              [rule(443, old="1"), rule(80), rule(8080)],
              [{"port": 22, "source": "0.0.0.0/0"}, rule(8443, new="1"), rule(80), rule(8080)],
          ))
          crate("variables", env=[{"name": "DB_PASSWORD", "value": change("CANARY-unmarked-old", "CANARY-unmarked-new")}])
          owner = item("owner", shelf=change("north", "south"))
          if EDITED:
              crate("with-defaults", __defaults=["size"], size=1, __meta="x", nested=[{"__defaults": ["b"], "a": 1, "b": 2}], owner=owner)
              item("assets", box=pulumi.AssetArchive({"text": pulumi.StringAsset("CANARY-secret-text"), "file": pulumi.FileAsset("shelf.py")}))
          else:
              child = item("deleted-with-owner", {"deleted_with": owner, "retain_on_delete": True})
              item("deleted-with-child", {"deleted_with": child, "retain_on_delete": True})
  - remove: lab/Pulumi.dev.yaml
  - write: lab/Pulumi.lists.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - {write: lab/Pulumi.by-rule.yaml, text: *salt}
  - outside: [pulumi, stack, init, lists, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=lists, --cwd=lab]
  - outside: [pulumi, stack, init, by-rule, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=by-rule, --cwd=lab]
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - outside: [shelf, set, unchanged-1, '{"text": "by hand"}']
  - preview: recorded
  - outside: [shelf, set, updated-1, '{"text": "by hand"}']
  - {preview: recorded, name: overwrites, stack: "lab:by-rule"}
  - {drift: recorded, stack: "lab:by-rule"}
