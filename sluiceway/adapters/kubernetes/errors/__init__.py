"""Recognises the Kubernetes errors that both kubectl and helm print, without leaking values."""
