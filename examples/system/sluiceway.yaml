targets:
  staging:
    vars: {context: staging, replicas: 1, postgres: 17}
  prod:
    vars: {context: production, replicas: 3, postgres: 17}
stacks:
  - path: infra
    targets: [staging, prod]
    tool: opentofu
    options: {workspace: "${target}", localState: true}
    set:
      postgres: "${postgres}"
  - path: charts/*
    targets: [staging, prod]
    tool: helm
    options:
      context: "${context}"
      release: "${dir}"
      namespace: shop
      createNamespace: true
      chart: ./
      valuesFiles: ["secrets-${target}.yaml"]
    set:
      replicaCount: "${replicas}"
      image.tag: {env: IMAGE_TAG}
      database.host: {stack: "infra:${target}", output: db_host}
      database.password: {stack: "infra:${target}", output: db_password}
  - path: worker
    targets: [staging, prod]
    tool: kubectl
    options: {context: "${context}", namespace: shop, wait: true}
    dependsOn: ["charts/web:${target}"]
    set:
      TAG: {env: IMAGE_TAG}
      DB_HOST: {stack: "infra:${target}", output: db_host}
      DB_PASSWORD: {stack: "infra:${target}", output: db_password}
