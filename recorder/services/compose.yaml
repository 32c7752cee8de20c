# The services that a scenario can use. Each speaks HTTP on one port, and a scenario addresses it as
# <name>.test:<port>. For each take, the recorder copies this file to a new directory, and creates an
# empty subdirectory there for each service.
#
# Compose ignores the keys that start with x-:
#   x-process      Runs the service without Docker, on {port}. The recording must be the same.
#   x-environment  Variables for the recorded tools. {directory} exists until the take ends.
services:
  registry:
    image: registry:2.8.3
    environment:
      # Behind the proxy's TLS, Helm 4 fails to push if the registry returns an http:// URL.
      REGISTRY_HTTP_RELATIVEURLS: "true"
    ports: ["127.0.0.1::5000"]
    x-process: [crane, registry, serve, "--address=127.0.0.1:{port}"]
  charts:
    image: python:3.13.1-alpine3.21
    command: [python, -m, http.server, --bind=0.0.0.0, --directory=/srv, "8080"]
    ports: ["127.0.0.1::8080"]
    volumes: ["./charts:/srv:ro,z"]
    x-process: [python, -m, http.server, --bind=127.0.0.1, --directory=charts, "{port}"]
    x-environment:
      # Each step has a new HOME, so helm would otherwise forget the repository.
      HELM_REPOSITORY_CONFIG: "{directory}/helm/repositories.yaml"
      HELM_REPOSITORY_CACHE: "{directory}/helm/cache"
  # An S3 store. Each directory is a bucket, and the only one is named objects.
  objects:
    image: rclone/rclone:1.73.3
    command: [serve, s3, --addr=0.0.0.0:9000, /data]
    ports: ["127.0.0.1::9000"]
    tmpfs: [/data/objects]
    x-process: [rclone, serve, s3, "--addr=127.0.0.1:{port}", --config=, --cache-dir=.cache, .]
    x-environment:
      # The server accepts any key. Without one, a client would search for real credentials.
      AWS_ACCESS_KEY_ID: recorder
      AWS_SECRET_ACCESS_KEY: recorder
      AWS_EC2_METADATA_DISABLED: "true"
