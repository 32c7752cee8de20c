description: >-
  What `autoDeploy` counts as running code or as overwriting a change by hand, and what `protect` can't list, in a project
  that always refreshes. Components stand for the types of other providers. Each resource is a case, and its name says which.
example: pulumi-cases
repository: octo-org/shop
values: true
showValues: ['*']
showInternals: true
stacks:
  - {path: lab, name: dev, tool: pulumi, autoDeploy: [{op: update}], protect: ["*::deleted-with-*"]}
steps:
  - write: lab/__main__.py
    text: |
      import pulumi
      from shelf import EDITED, change, crate, declare, item

      def component(kind, name, options=None):
          return declare(pulumi.ComponentResource, kind, name, options, {})

      item("deleted-by-hand")
      item(change("old-name", "renamed-and-edited-by-hand"), change({}, {"aliases": [pulumi.Alias(name="old-name")]}), text="code")
      source = item("updated", text=change("old", "new"))
      component("command:local:Command", "unchanged-command")
      crate("below-a-secret", login=change({"user": "CANARY-unmarked-user"}, pulumi.Output.secret({"user": "CANARY-secret-user"})))
      crate("below-an-unknown", limits=change({"size": 1}, source.revision.apply(lambda revision: {"size": revision})))
      if EDITED:
          component("kubernetes:batch/v1:Job", "runs-code")
          crate("dynamic-provider", __provider="code")
      else:
          component("kubernetes:core/v1:Namespace", "has-unlisted-contents")
          retained = item("retained", {"retain_on_delete": True})
          item("deleted-with-retained", {"deleted_with": retained})
  - outside: [pulumi, stack, init, dev, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=lab]
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - {edit: lab/Pulumi.yaml, old: "python\n", new: "python\noptions: {refresh: always}\n"}
  - outside: [shelf, remove, deleted-by-hand-1]
  - outside: [shelf, set, old-name-1, '{"text": "by hand"}']
  - preview: recorded
