apiVersion: v2
name: base
description: What every part of the shop has.
version: 1.0.0
