resources: [deployment.yaml]
images:
  - name: nginx
    newTag: "${TAG}"
secretGenerator:
  - name: worker
    envs: [secrets.env]
    literals: ["DB_PASSWORD=${DB_PASSWORD}"]
    options: {disableNameSuffixHash: true}
