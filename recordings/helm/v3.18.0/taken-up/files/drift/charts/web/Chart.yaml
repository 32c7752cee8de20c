apiVersion: v2
name: web
description: The shop's web server.
version: 1.0.0
appVersion: 1.29.1
