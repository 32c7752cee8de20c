# The services that a scenario can name. Each speaks HTTP on one port, and a scenario writes it as <name>.test:<port>.
# The recorder copies this file to a new directory for each take, beside an empty folder for each service.
#
# Compose ignores the keys that start with x-:
#   x-process      the service as a plain process on {port}; both ways must give the same recording
#   x-environment  variables for the recorded tools; {directory} lasts as long as the take
services:
  registry:
    image: registry:2.8.3
    environment: # behind the proxy's TLS, Helm 4 fails to push to the http:// address that it would be given
      REGISTRY_HTTP_RELATIVEURLS: "true"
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
  objects: # S3. Each directory is a bucket: there is one, named objects.
    image: rclone/rclone:1.73.3
    command: [serve, s3, --addr=0.0.0.0:9000, /data]
    ports: ["127.0.0.1::9000"]
    tmpfs: [/data/objects]
    x-process: [rclone, serve, s3, "--addr=127.0.0.1:{port}", --config=, --cache-dir=.cache, .]
    x-environment: # any key is taken; without one, a client would look for its own
      AWS_ACCESS_KEY_ID: recorder
      AWS_SECRET_ACCESS_KEY: recorder
      AWS_EC2_METADATA_DISABLED: "true"
