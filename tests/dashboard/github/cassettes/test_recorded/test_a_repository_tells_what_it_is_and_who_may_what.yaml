interactions:
- request:
    body: '{"query": "\nquery Viewer { viewer { login } }\n", "variables": {}}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/graphql
  response:
    body:
      string: '{"data": {"viewer": {"login": "github-actions[bot]"}}}'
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
    uri: https://api.github.com/repos/octo/shop/collaborators/github-actions%5Bbot%5D/permission
  response:
    body:
      string: '{"message": "github-actions[bot] is not a user", "documentation_url":
        "https://docs.github.com/rest"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 404
      message: Not Found
version: 1
