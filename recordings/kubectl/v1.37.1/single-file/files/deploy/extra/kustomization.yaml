namePrefix: never-
resources: [install.yaml]
