apiVersion: v2
name: pulled
version: 2.3.0
