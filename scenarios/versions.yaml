# Every scenario is recorded with each version of its tool.
# To add or replace one: change one line here, then run `sluiceway-recorder sync` (docs/recording.md).
kubectl: [v1.34.0, v1.37.1]
helm: [v3.18.0, v4.3.0]
opentofu: [v1.11.5, v1.12.6]
terraform: [v1.14.9, v1.15.5]
terragrunt: [v1.0.6]
pulumi: [v3.229.0, v3.274.1]

# The Kubernetes minor that a version is recorded on. For kubectl that is its own minor.
servers:
  helm: {v3: "1.34", v4: "1.37"}
  opentofu: none
  terraform: none
  terragrunt: none
  pulumi: none

# What `helm-3`, or `kubectl` in a Helm scenario, runs. Pinned, so that a new version changes no other recording.
outside: [kubectl-1.34.0, kubectl-1.37.1, helm-3.18.0]

# kind's node image for each minor, from the release notes of kind v0.33.0.
images:
  "1.34": kindest/node:v1.34.11@sha256:44e222ee2132dab25ff87301682f89eb82c7880ea3a1bf543bfe9708fd08d67d
  "1.37": kindest/node:v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5

# The Python script that `sync` runs last: the docs show these versions and their recordings.
afterwards: docs/generate.py
