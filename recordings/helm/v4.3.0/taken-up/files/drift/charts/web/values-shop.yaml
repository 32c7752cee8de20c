# What the shop sets, on top of values.yaml.
replicas: 2
logLevel: info
greeting: hello from CANARY-settings-greeting
page: |
  <h1>CANARY-settings-page</h1>
  <p>A value of several lines.</p>
banner: CANARY-web-banner
note: CANARY-service-note
credentials:
  password: CANARY-credentials-password
  token: CANARY-credentials-token
