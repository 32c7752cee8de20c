apiVersion: v2
name: queue
description: The queue that a worker reads from.
version: 1.0.0
dependencies:
  - name: base
    version: 1.0.0
    repository: file://../base
