interactions:
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/issues?direction=desc&per_page=20&sort=created&state=all
  response:
    body:
      string: '[]'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"5aeabcaba0f4ec4df236e4551da1c69994dae63568b1a281355d1dc5a5ea0bfb"
    status:
      code: 200
      message: OK
- request:
    body: '{"title": "Sluiceway''s test", "body": "<!-- root -->\n- [ ] **one** 3
      to create <!-- row -->\n", "labels": []}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/repos/octo/shop/issues
  response:
    body:
      string: '{"assignee": null, "closed_at": null, "comments": 0, "comments_url":
        "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001004,
        "node_id": "I_5000001004", "labels": [], "labels_url": "", "milestone": null,
        "number": 1, "repository_url": "https://api.github.invalid/", "state": "open",
        "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:02Z", "body": "<!-- root -->\n- [ ] **one**
        3 to create <!-- row -->\n"}'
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
    uri: https://api.github.com/repos/octo/shop/issues/1
  response:
    body:
      string: '{"assignee": null, "closed_at": null, "comments": 0, "comments_url":
        "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001004,
        "node_id": "I_5000001004", "labels": [], "labels_url": "", "milestone": null,
        "number": 1, "repository_url": "https://api.github.invalid/", "state": "open",
        "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:02Z", "body": "<!-- root -->\n- [ ] **one**
        3 to create <!-- row -->\n"}'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"23aca037875d16e4c3ae829bb3d309deb4ab9aaf601bfbb865625997686aaece"
    status:
      code: 200
      message: OK
- request:
    body: null
    headers:
      If-None-Match:
      - W/"23aca037875d16e4c3ae829bb3d309deb4ab9aaf601bfbb865625997686aaece"
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/issues/1
  response:
    body:
      string: ''
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"23aca037875d16e4c3ae829bb3d309deb4ab9aaf601bfbb865625997686aaece"
    status:
      code: 304
      message: Not Modified
- request:
    body: '{"state": "closed"}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: PATCH
    uri: https://api.github.com/repos/octo/shop/issues/1
  response:
    body:
      string: '{"assignee": null, "closed_at": "2026-03-02T08:00:03Z", "comments":
        0, "comments_url": "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001004,
        "node_id": "I_5000001004", "labels": [], "labels_url": "", "milestone": null,
        "number": 1, "repository_url": "https://api.github.invalid/", "state": "closed",
        "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:03Z", "body": "<!-- root -->\n- [ ] **one**
        3 to create <!-- row -->\n"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 200
      message: OK
- request:
    body: null
    headers:
      If-None-Match:
      - W/"23aca037875d16e4c3ae829bb3d309deb4ab9aaf601bfbb865625997686aaece"
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/issues/1
  response:
    body:
      string: '{"assignee": null, "closed_at": "2026-03-02T08:00:03Z", "comments":
        0, "comments_url": "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001004,
        "node_id": "I_5000001004", "labels": [], "labels_url": "", "milestone": null,
        "number": 1, "repository_url": "https://api.github.invalid/", "state": "closed",
        "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:03Z", "body": "<!-- root -->\n- [ ] **one**
        3 to create <!-- row -->\n"}'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"d381de0455309f33edb77b91ada807712863c8c19f36992b0fb2d70366dd1d1c"
    status:
      code: 200
      message: OK
version: 1
