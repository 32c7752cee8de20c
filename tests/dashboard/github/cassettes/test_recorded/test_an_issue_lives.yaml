interactions:
- request:
    body: null
    headers:
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/labels/sluiceway-test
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
    body: '{"name": "sluiceway-test", "color": "0e8a16", "description": "Made by a
      test"}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/repos/octo/shop/labels
  response:
    body:
      string: '{"id": 5000001004, "node_id": "", "url": "https://api.github.invalid/",
        "name": "sluiceway-test", "description": "Made by a test", "color": "0e8a16",
        "default": false, "archived_at": null, "archived_by": null}'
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
      to create <!-- row -->\n", "labels": ["sluiceway-test"]}'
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
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001005,
        "node_id": "I_5000001005", "labels": [{"id": 5000001004, "node_id": "", "url":
        "https://api.github.invalid/", "name": "sluiceway-test", "description": "Made
        by a test", "color": "0e8a16", "default": false, "archived_by": null}], "labels_url":
        "", "milestone": null, "number": 1, "repository_url": "https://api.github.invalid/",
        "state": "open", "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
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
    uri: https://api.github.com/repos/octo/shop/issues?creator=github-actions%5Bbot%5D&direction=asc&labels=sluiceway-test&per_page=100&sort=created&state=open
  response:
    body:
      string: '[{"assignee": null, "closed_at": null, "comments": 0, "comments_url":
        "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001005,
        "node_id": "I_5000001005", "labels": [{"id": 5000001004, "node_id": "", "url":
        "https://api.github.invalid/", "name": "sluiceway-test", "description": "Made
        by a test", "color": "0e8a16", "default": false, "archived_by": null}], "labels_url":
        "", "milestone": null, "number": 1, "repository_url": "https://api.github.invalid/",
        "state": "open", "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:02Z", "body": "<!-- root -->\n- [ ] **one**
        3 to create <!-- row -->\n"}]'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"0a1e1f4914f7c737e0d343b9721ad46ae51a41bbc847e62015402fa2dfcfb88a"
    status:
      code: 200
      message: OK
- request:
    body: '{"body": "<!-- root -->\n- [x] **one** 3 to create <!-- row -->\n"}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: PATCH
    uri: https://api.github.com/repos/octo/shop/issues/1
  response:
    body:
      string: '{"assignee": null, "closed_at": null, "comments": 0, "comments_url":
        "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001005,
        "node_id": "I_5000001005", "labels": [{"id": 5000001004, "node_id": "", "url":
        "https://api.github.invalid/", "name": "sluiceway-test", "description": "Made
        by a test", "color": "0e8a16", "default": false, "archived_by": null}], "labels_url":
        "", "milestone": null, "number": 1, "repository_url": "https://api.github.invalid/",
        "state": "open", "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:03Z", "body": "<!-- root -->\n- [x] **one**
        3 to create <!-- row -->\n"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 200
      message: OK
- request:
    body: '{"query": "\nquery History($owner: String!, $name: String!, $number: Int!,
      $first: Int!, $after: String) {\n  repository(owner: $owner, name: $name) {\n    issue(number:
      $number) {\n      body\n      userContentEdits(first: $first, after: $after)
      {\n        nodes { editedAt diff editor { __typename login } }\n        pageInfo
      { hasNextPage endCursor }\n      }\n    }\n  }\n}\n", "variables": {"owner":
      "octo", "name": "shop", "number": 1, "first": 20, "after": null}}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/graphql
  response:
    body:
      string: '{"data": {"repository": {"issue": {"body": "<!-- root -->\n- [x] **one**
        3 to create <!-- row -->\n", "userContentEdits": {"nodes": [{"editedAt": "2026-03-02T08:00:03Z",
        "diff": "<!-- root -->\n- [x] **one** 3 to create <!-- row -->\n", "editor":
        {"__typename": "Bot", "login": "github-actions"}}, {"editedAt": "2026-03-02T08:00:02Z",
        "diff": "<!-- root -->\n- [ ] **one** 3 to create <!-- row -->\n", "editor":
        {"__typename": "Bot", "login": "github-actions"}}], "pageInfo": {"hasNextPage":
        false, "endCursor": "0"}}}}}}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 200
      message: OK
- request:
    body: '{"query": "\nquery LastComments($owner: String!, $name: String!, $number:
      Int!, $last: Int!) {\n  repository(owner: $owner, name: $name) {\n    issue(number:
      $number) {\n      comments(last: $last) {\n        nodes { fullDatabaseId body
      viewerDidAuthor }\n      }\n    }\n  }\n}\n", "variables": {"owner": "octo",
      "name": "shop", "number": 1, "last": 20}}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/graphql
  response:
    body:
      string: '{"data": {"repository": {"issue": {"comments": {"nodes": []}}}}}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 200
      message: OK
- request:
    body: '{"body": "Words of run 1/1"}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/repos/octo/shop/issues/1/comments
  response:
    body:
      string: '{"id": 5000001006, "node_id": "IC_5000001006", "html_url": "https://github.invalid/octo/shop/issues/1#issuecomment-5000001006",
        "issue_url": "https://api.github.invalid/", "user": {"avatar_url": "https://api.github.invalid/",
        "events_url": "", "followers_url": "https://api.github.invalid/", "following_url":
        "", "gists_url": "", "gravatar_id": null, "html_url": "https://api.github.invalid/",
        "id": 5000001002, "node_id": "U_5000001002", "login": "github-actions[bot]",
        "organizations_url": "https://api.github.invalid/", "received_events_url":
        "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "url": "https://api.github.invalid/",
        "created_at": "2026-03-02T08:00:04Z", "updated_at": "2026-03-02T08:00:04Z",
        "body": "Words of run 1/1"}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 201
      message: Created
- request:
    body: '{"query": "\nquery Pinned($owner: String!, $name: String!, $number: Int!)
      {\n  repository(owner: $owner, name: $name) { issue(number: $number) { isPinned
      } }\n}\n", "variables": {"owner": "octo", "name": "shop", "number": 1}}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/graphql
  response:
    body:
      string: '{"data": {"repository": {"issue": {"isPinned": false}}}}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 200
      message: OK
- request:
    body: '{"query": "\nmutation Pin($issue: ID!) { pinIssue(input: {issueId: $issue})
      { issue { number } } }\n", "variables": {"issue": "I_5000001005"}}'
    headers:
      Content-Type:
      - application/json
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: POST
    uri: https://api.github.com/graphql
  response:
    body:
      string: '{"data": {"pinIssue": {"issue": {"number": 1}}}}'
    headers:
      content-type:
      - application/json; charset=utf-8
    status:
      code: 200
      message: OK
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
      string: '{"assignee": null, "closed_at": "2026-03-02T08:00:05Z", "comments":
        1, "comments_url": "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001005,
        "node_id": "I_5000001005", "labels": [{"id": 5000001004, "node_id": "", "url":
        "https://api.github.invalid/", "name": "sluiceway-test", "description": "Made
        by a test", "color": "0e8a16", "default": false, "archived_by": null}], "labels_url":
        "", "milestone": null, "number": 1, "repository_url": "https://api.github.invalid/",
        "state": "closed", "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:05Z", "body": "<!-- root -->\n- [x] **one**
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
      X-GitHub-Api-Version:
      - '2022-11-28'
    method: GET
    uri: https://api.github.com/repos/octo/shop/issues?creator=github-actions%5Bbot%5D&direction=desc&labels=sluiceway-test&per_page=100&sort=updated&state=closed
  response:
    body:
      string: '[{"assignee": null, "closed_at": "2026-03-02T08:00:05Z", "comments":
        1, "comments_url": "https://api.github.invalid/", "events_url": "https://api.github.invalid/",
        "html_url": "https://github.invalid/octo/shop/issues/1", "id": 5000001005,
        "node_id": "I_5000001005", "labels": [{"id": 5000001004, "node_id": "", "url":
        "https://api.github.invalid/", "name": "sluiceway-test", "description": "Made
        by a test", "color": "0e8a16", "default": false, "archived_by": null}], "labels_url":
        "", "milestone": null, "number": 1, "repository_url": "https://api.github.invalid/",
        "state": "closed", "locked": false, "title": "Sluiceway''s test", "url": "https://api.github.invalid/repos/octo/shop/issues/1",
        "user": {"avatar_url": "https://api.github.invalid/", "events_url": "", "followers_url":
        "https://api.github.invalid/", "following_url": "", "gists_url": "", "gravatar_id":
        null, "html_url": "https://api.github.invalid/", "id": 5000001002, "node_id":
        "U_5000001002", "login": "github-actions[bot]", "organizations_url": "https://api.github.invalid/",
        "received_events_url": "https://api.github.invalid/", "repos_url": "https://api.github.invalid/",
        "site_admin": false, "starred_url": "", "subscriptions_url": "https://api.github.invalid/",
        "type": "Bot", "url": "https://api.github.invalid/"}, "created_at": "2026-03-02T08:00:02Z",
        "updated_at": "2026-03-02T08:00:05Z", "body": "<!-- root -->\n- [x] **one**
        3 to create <!-- row -->\n"}]'
    headers:
      content-type:
      - application/json; charset=utf-8
      etag:
      - W/"91f6a48c8a6ba16ff6e35f31a69604422311d072dd309ca724334da30770040c"
    status:
      code: 200
      message: OK
version: 1
