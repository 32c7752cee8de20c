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
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/compare/edf787f0038eb71ffcb53068a983942ec23d63d1...edf787f0038eb71ffcb53068a983942ec23d63d1
  response:
    body:
      string: '{"url": "https://api.github.invalid/", "html_url": "https://api.github.invalid/",
        "permalink_url": "https://api.github.invalid/", "diff_url": "https://api.github.invalid/",
        "patch_url": "https://api.github.invalid/", "base_commit": {"url": "https://api.github.invalid/",
        "sha": "edf787f0038eb71ffcb53068a983942ec23d63d1", "node_id": "C_edf787f0038eb71ffcb53068a983942ec23d63d1",
        "html_url": "https://api.github.invalid/", "comments_url": "https://api.github.invalid/",
        "commit": {"author": null, "committer": null, "comment_count": 0, "message":
        "", "tree": {"sha": "", "url": "https://api.github.invalid/"}, "url": "https://api.github.invalid/"},
        "author": {}, "committer": {}, "parents": []}, "merge_base_commit": {"url":
        "https://api.github.invalid/", "sha": "edf787f0038eb71ffcb53068a983942ec23d63d1",
        "node_id": "C_edf787f0038eb71ffcb53068a983942ec23d63d1", "html_url": "https://api.github.invalid/",
        "comments_url": "https://api.github.invalid/", "commit": {"author": null,
        "committer": null, "comment_count": 0, "message": "", "tree": {"sha": "",
        "url": "https://api.github.invalid/"}, "url": "https://api.github.invalid/"},
        "author": {}, "committer": {}, "parents": []}, "status": "identical", "ahead_by":
        0, "behind_by": 0, "total_commits": 0, "commits": [], "files": []}'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"5ed4c8709dca7dc0945557575ecec264dd9281ae855d8271f739d32be1772357"
    status:
      code: 200
      message: OK
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/compare/0000000000000000000000000000000000000000...edf787f0038eb71ffcb53068a983942ec23d63d1
  response:
    body:
      string: '{"message": "Not Found", "documentation_url": "https://docs.github.com/rest"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 404
      message: Not Found
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/commits/no-such-branch?per_page=1
  response:
    body:
      string: '{"message": "No commit found for SHA: no-such-branch", "documentation_url":
        "https://docs.github.com/rest"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 422
      message: Unprocessable Entity
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/actions/runs/1/attempts/1
  response:
    body:
      string: '{"message": "Not Found", "documentation_url": "https://docs.github.com/rest"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 404
      message: Not Found
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/issues/100000000
  response:
    body:
      string: '{"message": "Not Found", "documentation_url": "https://docs.github.com/rest"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 404
      message: Not Found
version: 1
