"""Applies the recording rules that an adapter declares."""
