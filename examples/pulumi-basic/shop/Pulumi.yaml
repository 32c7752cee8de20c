name: shop
runtime: yaml
config:
  password:
    type: string
    secret: true
resources:
  db:
    type: shelf:Item
    properties:
      shelf: north
      token: ${password}
  app:
    type: shelf:Item
    properties:
      text: CANARY-app-banner
      labels:
        tier: web
    options:
      dependsOn: ['${db}']
outputs:
  region: ${db.shelf}
