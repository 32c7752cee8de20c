interactions:
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop
  response:
    body:
      string: '{"archive_url": "", "assignees_url": "", "blobs_url": "", "branches_url":
        "", "collaborators_url": "", "comments_url": "", "commits_url": "", "compare_url":
        "", "contents_url": "", "contributors_url": "https://api.github.invalid/",
        "deployments_url": "https://api.github.invalid/", "description": null, "downloads_url":
        "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "fork": false, "forks_url": "https://api.github.invalid/", "full_name": "octo/shop",
        "git_commits_url": "", "git_refs_url": "", "git_tags_url": "", "hooks_url":
        "https://api.github.invalid/", "html_url": "https://github.invalid/octo/shop",
        "id": 1, "node_id": "", "issue_comment_url": "", "issue_events_url": "", "issues_url":
        "", "keys_url": "", "labels_url": "", "languages_url": "https://api.github.invalid/",
        "merges_url": "https://api.github.invalid/", "milestones_url": "", "name":
        "shop", "notifications_url": "", "owner": {"avatar_url": "https://api.github.invalid/",
        "events_url": "", "followers_url": "https://api.github.invalid/", "following_url":
        "", "gists_url": "", "gravatar_id": null, "html_url": "https://api.github.invalid/",
        "id": 5000001001, "node_id": "U_5000001001", "login": "octo", "organizations_url":
        "https://api.github.invalid/", "received_events_url": "https://api.github.invalid/",
        "repos_url": "https://api.github.invalid/", "site_admin": false, "starred_url":
        "", "subscriptions_url": "https://api.github.invalid/", "type": "Organization",
        "url": "https://api.github.invalid/"}, "private": false, "pulls_url": "",
        "releases_url": "", "stargazers_url": "https://api.github.invalid/", "statuses_url":
        "", "subscribers_url": "https://api.github.invalid/", "subscription_url":
        "https://api.github.invalid/", "tags_url": "https://api.github.invalid/",
        "teams_url": "https://api.github.invalid/", "trees_url": "", "url": "https://api.github.invalid/repos/octo/shop",
        "clone_url": "", "default_branch": "main", "forks": 0, "forks_count": 0, "git_url":
        "", "has_issues": true, "has_projects": false, "has_wiki": false, "has_pages":
        false, "has_discussions": false, "homepage": null, "language": null, "archived":
        false, "disabled": false, "mirror_url": null, "open_issues": 0, "open_issues_count":
        0, "license": null, "pushed_at": "2026-01-01T00:00:00Z", "size": 0, "ssh_url":
        "", "stargazers_count": 0, "svn_url": "https://api.github.invalid/", "watchers":
        0, "watchers_count": 0, "created_at": "2026-01-01T00:00:00Z", "updated_at":
        "2026-01-01T00:00:00Z", "network_count": 0, "subscribers_count": 0}'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"a5e82676176887b85c300d0e3cb0093810350b6f677a60b235fbca70be9d97d4"
    status:
      code: 200
      message: OK
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/commits/main?per_page=1
  response:
    body:
      string: '{"url": "https://api.github.invalid/", "sha": "edf787f0038eb71ffcb53068a983942ec23d63d1",
        "node_id": "C_edf787f0038eb71ffcb53068a983942ec23d63d1", "html_url": "https://api.github.invalid/",
        "comments_url": "https://api.github.invalid/", "commit": {"author": null,
        "committer": null, "comment_count": 0, "message": "", "tree": {"sha": "",
        "url": "https://api.github.invalid/"}, "url": "https://api.github.invalid/"},
        "author": {}, "committer": {}, "parents": []}'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"b3f1229b0551d42f9eafe4e3188437f96f1c2c480ae85b400c15e335e17d7d38"
    status:
      code: 200
      message: OK
- request:
    body: '{"ref": "edf787f0038eb71ffcb53068a983942ec23d63d1", "task": "sluiceway:test",
      "environment": "sluiceway-test", "payload": {"v": 1, "hash": "abc", "run": "1/1",
      "drift": false}, "description": "", "auto_merge": false, "required_contexts":
      [], "transient_environment": false, "production_environment": false}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/repos/octo/shop/deployments
  response:
    body:
      string: '{"id": 5000001004, "node_id": "DE_5000001004", "sha": "edf787f0038eb71ffcb53068a983942ec23d63d1",
        "ref": "edf787f0038eb71ffcb53068a983942ec23d63d1", "task": "sluiceway:test",
        "environment": "sluiceway-test", "creator": {"avatar_url": "https://api.github.invalid/",
        "events_url": "", "followers_url": "https://api.github.invalid/", "following_url":
        "", "gists_url": "", "gravatar_id": null, "html_url": "https://api.github.invalid/",
        "id": 5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]",
        "organizations_url": "https://api.github.invalid/", "received_events_url":
        "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "payload": {"v": 1,
        "hash": "abc", "run": "1/1", "drift": false}, "description": "", "statuses_url":
        "https://api.github.invalid/", "repository_url": "https://api.github.invalid/",
        "url": "https://api.github.invalid/", "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:02Z", "original_environment": "sluiceway-test",
        "transient_environment": false, "production_environment": false}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 201
      message: Created
- request:
    body: '{"state": "queued", "description": "It is queued", "auto_inactive": false,
      "log_url": "https://example.com/1"}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/repos/octo/shop/deployments/5000001004/statuses
  response:
    body:
      string: '{"id": 5000001005, "node_id": "DES_5000001005", "state": "queued",
        "creator": {"avatar_url": "https://api.github.invalid/", "events_url": "",
        "followers_url": "https://api.github.invalid/", "following_url": "", "gists_url":
        "", "gravatar_id": null, "html_url": "https://api.github.invalid/", "id":
        5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]", "organizations_url":
        "https://api.github.invalid/", "received_events_url": "https://api.github.invalid/",
        "repos_url": "https://api.github.invalid/", "site_admin": false, "starred_url":
        "", "subscriptions_url": "https://api.github.invalid/", "type": "Bot", "url":
        "https://api.github.invalid/"}, "description": "It is queued", "deployment_url":
        "https://api.github.invalid/", "target_url": "https://example.com/1", "repository_url":
        "https://api.github.invalid/", "url": "https://api.github.invalid/", "created_at":
        "2026-03-02T08:00:03Z", "updated_at": "2026-03-02T08:00:03Z", "log_url": "https://example.com/1",
        "environment_url": ""}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 201
      message: Created
- request:
    body: '{"state": "in_progress", "description": "It is in_progress", "auto_inactive":
      false, "log_url": "https://example.com/1"}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/repos/octo/shop/deployments/5000001004/statuses
  response:
    body:
      string: '{"id": 5000001006, "node_id": "DES_5000001006", "state": "in_progress",
        "creator": {"avatar_url": "https://api.github.invalid/", "events_url": "",
        "followers_url": "https://api.github.invalid/", "following_url": "", "gists_url":
        "", "gravatar_id": null, "html_url": "https://api.github.invalid/", "id":
        5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]", "organizations_url":
        "https://api.github.invalid/", "received_events_url": "https://api.github.invalid/",
        "repos_url": "https://api.github.invalid/", "site_admin": false, "starred_url":
        "", "subscriptions_url": "https://api.github.invalid/", "type": "Bot", "url":
        "https://api.github.invalid/"}, "description": "It is in_progress", "deployment_url":
        "https://api.github.invalid/", "target_url": "https://example.com/1", "repository_url":
        "https://api.github.invalid/", "url": "https://api.github.invalid/", "created_at":
        "2026-03-02T08:00:04Z", "updated_at": "2026-03-02T08:00:04Z", "log_url": "https://example.com/1",
        "environment_url": ""}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 201
      message: Created
- request:
    body: '{"state": "failure", "description": "It is failure", "auto_inactive": false,
      "log_url": "https://example.com/1"}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/repos/octo/shop/deployments/5000001004/statuses
  response:
    body:
      string: '{"id": 5000001007, "node_id": "DES_5000001007", "state": "failure",
        "creator": {"avatar_url": "https://api.github.invalid/", "events_url": "",
        "followers_url": "https://api.github.invalid/", "following_url": "", "gists_url":
        "", "gravatar_id": null, "html_url": "https://api.github.invalid/", "id":
        5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]", "organizations_url":
        "https://api.github.invalid/", "received_events_url": "https://api.github.invalid/",
        "repos_url": "https://api.github.invalid/", "site_admin": false, "starred_url":
        "", "subscriptions_url": "https://api.github.invalid/", "type": "Bot", "url":
        "https://api.github.invalid/"}, "description": "It is failure", "deployment_url":
        "https://api.github.invalid/", "target_url": "https://example.com/1", "repository_url":
        "https://api.github.invalid/", "url": "https://api.github.invalid/", "created_at":
        "2026-03-02T08:00:05Z", "updated_at": "2026-03-02T08:00:05Z", "log_url": "https://example.com/1",
        "environment_url": ""}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 201
      message: Created
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/deployments/5000001004/statuses?per_page=100
  response:
    body:
      string: '[{"id": 5000001007, "node_id": "DES_5000001007", "state": "failure",
        "creator": {"avatar_url": "https://api.github.invalid/", "events_url": "",
        "followers_url": "https://api.github.invalid/", "following_url": "", "gists_url":
        "", "gravatar_id": null, "html_url": "https://api.github.invalid/", "id":
        5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]", "organizations_url":
        "https://api.github.invalid/", "received_events_url": "https://api.github.invalid/",
        "repos_url": "https://api.github.invalid/", "site_admin": false, "starred_url":
        "", "subscriptions_url": "https://api.github.invalid/", "type": "Bot", "url":
        "https://api.github.invalid/"}, "description": "It is failure", "deployment_url":
        "https://api.github.invalid/", "target_url": "https://example.com/1", "repository_url":
        "https://api.github.invalid/", "url": "https://api.github.invalid/", "created_at":
        "2026-03-02T08:00:05Z", "updated_at": "2026-03-02T08:00:05Z", "log_url": "https://example.com/1",
        "environment_url": ""}, {"id": 5000001006, "node_id": "DES_5000001006", "state":
        "in_progress", "creator": {"avatar_url": "https://api.github.invalid/", "events_url":
        "", "followers_url": "https://api.github.invalid/", "following_url": "", "gists_url":
        "", "gravatar_id": null, "html_url": "https://api.github.invalid/", "id":
        5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]", "organizations_url":
        "https://api.github.invalid/", "received_events_url": "https://api.github.invalid/",
        "repos_url": "https://api.github.invalid/", "site_admin": false, "starred_url":
        "", "subscriptions_url": "https://api.github.invalid/", "type": "Bot", "url":
        "https://api.github.invalid/"}, "description": "It is in_progress", "deployment_url":
        "https://api.github.invalid/", "target_url": "https://example.com/1", "repository_url":
        "https://api.github.invalid/", "url": "https://api.github.invalid/", "created_at":
        "2026-03-02T08:00:04Z", "updated_at": "2026-03-02T08:00:04Z", "log_url": "https://example.com/1",
        "environment_url": ""}, {"id": 5000001005, "node_id": "DES_5000001005", "state":
        "queued", "creator": {"avatar_url": "https://api.github.invalid/", "events_url":
        "", "followers_url": "https://api.github.invalid/", "following_url": "", "gists_url":
        "", "gravatar_id": null, "html_url": "https://api.github.invalid/", "id":
        5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]", "organizations_url":
        "https://api.github.invalid/", "received_events_url": "https://api.github.invalid/",
        "repos_url": "https://api.github.invalid/", "site_admin": false, "starred_url":
        "", "subscriptions_url": "https://api.github.invalid/", "type": "Bot", "url":
        "https://api.github.invalid/"}, "description": "It is queued", "deployment_url":
        "https://api.github.invalid/", "target_url": "https://example.com/1", "repository_url":
        "https://api.github.invalid/", "url": "https://api.github.invalid/", "created_at":
        "2026-03-02T08:00:03Z", "updated_at": "2026-03-02T08:00:03Z", "log_url": "https://example.com/1",
        "environment_url": ""}]'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"a89c50874f849c7d9c76f97a700c3b85ab3fe80287fd6bbe2b2c86a4a8420694"
    status:
      code: 200
      message: OK
- request:
    body: '{"query": "\nquery Records($owner: String!, $name: String!, $environments:
      [String!], $first: Int!, $after: String) {\n  repository(owner: $owner, name:
      $name) {\n    deployments(\n      environments: $environments, first: $first,
      after: $after, orderBy: {field: CREATED_AT, direction: DESC}\n    ) {\n      nodes
      {\n        id: databaseId task sha: commitOid payload created_at: createdAt\n        creator
      { __typename login }\n        latestStatus {\n          node_id: id state description
      log_url: logUrl created_at: createdAt\n          creator { __typename login
      }\n        }\n      }\n      pageInfo { hasNextPage endCursor }\n    }\n  }\n}\n",
      "variables": {"owner": "octo", "name": "shop", "environments": ["sluiceway-test"],
      "first": 1, "after": null}}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/graphql
  response:
    body:
      string: '{"data": {"repository": {"deployments": {"nodes": [{"id": 5000001004,
        "task": "sluiceway:test", "sha": "edf787f0038eb71ffcb53068a983942ec23d63d1",
        "payload": "{\"v\": 1, \"hash\": \"abc\", \"run\": \"1/1\", \"drift\": false}",
        "created_at": "2026-03-02T08:00:02Z", "creator": {"__typename": "Bot", "login":
        "github-actions"}, "latestStatus": {"node_id": "DES_5000001007", "state":
        "FAILURE", "description": "It is failure", "log_url": "https://example.com/1",
        "created_at": "2026-03-02T08:00:05Z", "creator": {"__typename": "Bot", "login":
        "github-actions"}}}], "pageInfo": {"hasNextPage": false, "endCursor": "0"}}}}}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 200
      message: OK
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/deployments?per_page=1&task=sluiceway%3Atest
  response:
    body:
      string: '[{"id": 5000001004, "node_id": "DE_5000001004", "sha": "edf787f0038eb71ffcb53068a983942ec23d63d1",
        "ref": "edf787f0038eb71ffcb53068a983942ec23d63d1", "task": "sluiceway:test",
        "environment": "sluiceway-test", "creator": {"avatar_url": "https://api.github.invalid/",
        "events_url": "", "followers_url": "https://api.github.invalid/", "following_url":
        "", "gists_url": "", "gravatar_id": null, "html_url": "https://api.github.invalid/",
        "id": 5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]",
        "organizations_url": "https://api.github.invalid/", "received_events_url":
        "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "payload": {"v": 1,
        "hash": "abc", "run": "1/1", "drift": false}, "description": "", "statuses_url":
        "https://api.github.invalid/", "repository_url": "https://api.github.invalid/",
        "url": "https://api.github.invalid/", "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:05Z", "original_environment": "sluiceway-test",
        "transient_environment": false, "production_environment": false}]'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"4436bfec8e0dd03356128ba55387a8e9e02c61ad5a0bfaa242cfa29560ceb4be"
    status:
      code: 200
      message: OK
version: 1
