# Looks on every merge request, and deploys from the default branch what a person has approved.
#
# Set up once (Settings, CI/CD, Variables):
# - KUBECONFIG, of type File, for an account that may read and dry-run, with the environment scope `preview`,
# - KUBECONFIG, of type File, protected, for an account that may write, with the environment scope `production`,
# - who may deploy: a protected environment `production` (Settings, CI/CD, Protected environments).
# docs/kubectl.md and docs/helm.md say which rights that takes.
stages: [preview, deploy]

variables:
  # What pip installs. Say here where your wheel is.
  SLUICEWAY: https://example.com/sluiceway-0.1.0-py3-none-any.whl
  KUBECTL: v1.37.1

.sluiceway:
  image: python:3.13-slim
  before_script:
    - apt-get update -qq && apt-get install -qq -y --no-install-recommends curl diffutils
    - curl -fsSLO "https://dl.k8s.io/release/$KUBECTL/bin/linux/amd64/kubectl"
    - curl -fsSLO "https://dl.k8s.io/release/$KUBECTL/bin/linux/amd64/kubectl.sha256"
    - echo "$(cat kubectl.sha256)  kubectl" | sha256sum --check
    - install -m 755 kubectl /usr/local/bin/kubectl
    - pip install --quiet "$SLUICEWAY"
    # Without a kubeconfig of your own, by GitLab's agent for Kubernetes:
    # - kubectl config use-context "$CI_PROJECT_PATH:production"
    # or by the job's own token, with `id_tokens: {AWS_TOKEN: {aud: sts.amazonaws.com}}` in the jobs, the AWS CLI, and
    # the variable AWS_ROLE_ARN:
    # - echo "$AWS_TOKEN" > /tmp/token && export AWS_WEB_IDENTITY_TOKEN_FILE=/tmp/token
    # - aws eks update-kubeconfig --name production

preview:
  extends: .sluiceway
  stage: preview
  timeout: 20 minutes
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  environment:
    name: preview
    action: access
  script:
    - sluiceway check
    # The repository's name is part of the name of each inventory: it must be the same here and below.
    - sluiceway preview --repository "$CI_PROJECT_PATH" --output json=preview.json --output html=preview.html --output junit=preview.xml
  artifacts:
    when: always
    access: developer
    expire_in: 30 days
    expose_as: Preview
    paths: [preview.html, preview.json]
    reports:
      junit: preview.xml

deploy:
  extends: .sluiceway
  stage: deploy
  timeout: 60 minutes
  needs: [preview]
  rules:
    # To start this job is the approval.
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      when: manual
  environment:
    name: production
  resource_group: production
  script:
    # What has changed in the cluster since has another hash: that stack ends as moved, and nothing of it is deployed.
    - sluiceway deploy --approved preview.json --repository "$CI_PROJECT_PATH" --output junit=deploy.xml
  artifacts:
    when: always
    access: developer
    reports:
      junit: deploy.xml
