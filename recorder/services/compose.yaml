# The services that a scenario can name. Each speaks HTTP on one port, and a scenario writes it as <name>.test:<port>.
# The recorder copies this file to a new directory for each take, beside an empty folder for each service.
#
# Compose ignores the keys that start with x-:
#   x-process      the same program as a plain process on {port}, so that both ways give the same recording
#   x-environment  variables for the recorded tools; {directory} lasts as long as the take
services:
  registry:
    image: gcr.io/go-containerregistry/crane:v0.22.1
    command: [registry, serve, "--address=0.0.0.0:5000"]
    ports: ["127.0.0.1::5000"]
    x-process: [crane, registry, serve, "--address=127.0.0.1:{port}"]
  charts:
    image: python:3.13.1-alpine3.21
    command: [python, -m, http.server, --bind=0.0.0.0, --directory=/srv, "8080"]
    ports: ["127.0.0.1::8080"]
    volumes: ["./charts:/srv:ro,z"]
    x-process: [python, -m, http.server, --bind=127.0.0.1, --directory=charts, "{port}"]
    x-environment: # each step has a new HOME, and would forget the repository
      HELM_REPOSITORY_CONFIG: "{directory}/helm/repositories.yaml"
      HELM_REPOSITORY_CACHE: "{directory}/helm/cache"
