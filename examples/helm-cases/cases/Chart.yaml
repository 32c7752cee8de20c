{apiVersion: v2, name: cases, version: 1.0.0}
