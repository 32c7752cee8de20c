description: A secret of the stack file changes. Its new ciphertext is from `pulumi config set --secret`.
example: pulumi-basic
repository: octo-org/shop
showInternals: true
values: true
steps:
  - outside: [pulumi, stack, init, dev, --cwd=shop]
  - outside: [pulumi, up, --yes, --skip-preview, --stack=dev, --cwd=shop]
  - edit: shop/Pulumi.dev.yaml
    old: 'v1:MoUQNJKpIK96bT1v:kk7ulLIt9dnMegqKdEolE+NIVrmN1/ddTGdlNufPazkiXoCIr15IQi+vHg=='
    new: 'v1:0sty91sfT8raE7pL:/rfJCIzv0ifZFYg7XDwLDDOt/lA2BNd6R3GcLMeG9jeG8BIpOvT6wWGs'
  - preview: recorded
