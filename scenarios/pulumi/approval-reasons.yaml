description: >-
  What an approval covers besides the row. The first two stacks have no reason to cover the project's files, the third
  has a new secret, and the last has all that an approval can't cover.
example: pulumi-cases
repository: octo-org/shop
showInternals: true
git: true
showValues: ['*', 'outputs.*']
steps:
  - write: lab/__main__.py
    text: |
      import os

      import pulumi
      from shelf import STACK, change, crate, declare, item

      secret, text = pulumi.Output.secret, change("old", "new")

      if STACK == "all-stated":
          # The project does not count, but the files that these inputs name do.
          here = os.getcwd()
          item("names-files", tags=["sh run.sh --fast", "charts/web", f"{here}/absolute.txt", "./", "../shared/"])
          item("names-no-file", tags=["/rooted.txt", "*.json", "node_modules/", "WORD", "../..", f"{here}/absent.txt", "/"])
          declare(pulumi.ProviderResource, "shelf", "file-of-a-provider", None, {"credentials": "login.json"})
          item("read", {"id": "spare-1"})
          crate("nested", nested={"list": ["nested.txt"], "number": 1})
      if STACK == "kept-secret":
          item("updated", text=text, token=secret("CANARY-credentials-kept"))
          item("only-protected", {"protect": change(False, True)}, text="run.sh", token=secret("CANARY-credentials-kept"))
          crate("reports-names", style="names", text=text)
          crate("reports-only-replaces", style="replaces", shelf=text)
          declare(pulumi.ComponentResource, "lab:index:Desk", "component", None, {"size": text})
          declare(pulumi.ProviderResource, "shelf", "provider", None, {"zone": text})
          pulumi.export("kept", secret("CANARY-credentials-kept"))
          pulumi.export("plain", text)
      if STACK == "new-secret":
          pulumi.StackReference("upstream", "organization/upstream/open")
          item("created", token=secret("CANARY-credentials-new"), labels=secret({"inner": secret("CANARY-credentials-inner")}))
          item("read", {"id": "spare-1"})
      if STACK == "limits":
          pulumi.StackReference("unreadable", "organization/upstream/closed")
          item("unknown-trigger", {"replacement_trigger": item("source").revision})
          # The names are written backwards, so that the source does not name these files.
          item("text-is-no-path", box=pulumi.StringAsset("txt.txet-ni"[::-1]))
          item("file", box=pulumi.FileAsset("txt.tessa-ni"[::-1]))
          item("archive", box=pulumi.AssetArchive({"web": pulumi.FileArchive("charts/web")}))
          item("remote", box=pulumi.RemoteAsset("file:///dev/null"))
  # Git tracks none of these, so each counts only if an input names it, or the project counts and its source does.
  - {write: .gitignore, text: "*.txt\n*.json\nrun.sh\nWORD\n"}
  - {write: 'lab/run.sh', text: x}
  - {write: 'lab/nested.txt', text: x}
  - {write: 'lab/charts/web/Chart.txt', text: x}
  - {write: 'lab/absolute.txt', text: x}
  - {write: 'lab/rooted.txt', text: x}
  - {write: 'lab/login.json', text: x}
  - {write: 'lab/node_modules/x.txt', text: x}
  - {write: 'lab/WORD', text: x}
  - {write: 'lab/in-asset.txt', text: x}
  - {write: 'lab/in-text.txt', text: x}
  - {write: 'shared/x.txt', text: x}
  - outside: [shelf, set, spare-1, '{"text": "spare"}']
  - remove: lab/Pulumi.dev.yaml
  - write: lab/Pulumi.all-stated.yaml
    text: &salt |
      encryptionsalt: v1:gN2bQmUqe0Q=:v1:lyFXFZjaNey5fCta:6Z9u3/BWvMfIKJ7zYTcajPg1xZPYNQ==
  - outside: [pulumi, stack, init, all-stated, --cwd=lab]
  - {write: lab/Pulumi.kept-secret.yaml, text: *salt}
  - outside: [pulumi, stack, init, kept-secret, --cwd=lab]
  - {write: lab/Pulumi.new-secret.yaml, text: *salt}
  - outside: [pulumi, stack, init, new-secret, --cwd=lab]
  - {write: lab/Pulumi.limits.yaml, text: *salt}
  - outside: [pulumi, stack, init, limits, --cwd=lab]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=kept-secret, --cwd=lab]
  # Two stacks that others refer to. The job has the passphrase of only one.
  - write: upstream/Pulumi.yaml
    text: |
      name: upstream
      runtime: yaml
      outputs:
        region: north
        login: {fn::secret: {user: admin, password: {fn::secret: CANARY-credentials-upstream}}}
  - {write: upstream/Pulumi.open.yaml, text: *salt}
  - write: upstream/Pulumi.closed.yaml
    text: |
      encryptionsalt: v1:Fua7YkLdiM4=:v1:va7LfvBosNRVd/eS:AWHQAwpWBRfkIOe26eD+ruH+UnUmbg==
  - outside: [pulumi, stack, init, open, --cwd=upstream]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=open, --cwd=upstream]
  - outside: [pulumi, stack, init, closed, --cwd=upstream]
    environment: {PULUMI_CONFIG_PASSPHRASE: x}
  - outside: [pulumi, up, --yes, --skip-preview, --stack=closed, --cwd=upstream]
    environment: {PULUMI_CONFIG_PASSPHRASE: x}
  - remove: upstream
  # A provider's credential counts if a file sets it, in either spelling.
  - edit: lab/Pulumi.new-secret.yaml
    old: "==\n"
    new: |
      ==
      config:
        shelf:token:
          secure: v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg==
        shelf:config:older:
          secure: v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs
  - {edit: lab/shelf.py, old: EDITED = False, new: EDITED = True}
  - preview: recorded
    environment: {SLUICEWAY_SEAL_KEY: 0f8c1d7e52b94a36c7d0e1f2a3b49586}
