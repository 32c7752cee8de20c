#!/bin/sh
# Writes the example's three SOPS files, with random values, for the age key in SOPS_AGE_KEY.
set -eu
cd "$(dirname "$0")"
recipient=$(echo "${SOPS_AGE_KEY:?make one with age-keygen}" | age-keygen -y)

# encrypt FILE PREFIX: write one line, PREFIX and a random value, to FILE.
encrypt() {
  value=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
  echo "$2$value" | sops encrypt --age "$recipient" --filename-override "$1" --output "$1" /dev/stdin
}

encrypt charts/web/secrets-staging.yaml "apiToken: token-"
encrypt charts/web/secrets-prod.yaml "apiToken: token-"
encrypt worker/secrets.env "SMTP_PASSWORD=smtp-"
