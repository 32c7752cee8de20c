recorded against: the stand-in of this repository
judged by:
  '@octokit/openapi': 24.0.0
  '@octokit/graphql-schema': 15.26.1
  '@octokit/openapi-webhooks': 12.1.0
