apiVersion: v2
name: worker
description: Does what the web server leaves for later.
version: 1.0.0
appVersion: 1.29.1
dependencies:
  - name: queue
    version: 1.0.0
    repository: file://../queue
