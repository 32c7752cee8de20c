apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  greeting: hello from CANARY-settings-greeting
  log-level: debug
  page.html: |
    <h1>CANARY-settings-page</h1>
    <p>A value of several lines.</p>
