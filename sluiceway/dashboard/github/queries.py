"""The GraphQL queries, for data that REST does not offer, or only with many requests."""

from typing import Final

VIEWER: Final = """
query Viewer { viewer { login } }
"""

HISTORY: Final = """
query History($owner: String!, $name: String!, $number: Int!, $first: Int!, $after: String) {
  repository(owner: $owner, name: $name) {
    issue(number: $number) {
      body
      userContentEdits(first: $first, after: $after) {
        nodes { editedAt diff editor { __typename login } }
        pageInfo { hasNextPage endCursor }
      }
    }
  }
}
"""

LAST_COMMENTS: Final = """
query LastComments($owner: String!, $name: String!, $number: Int!, $last: Int!) {
  repository(owner: $owner, name: $name) {
    issue(number: $number) {
      comments(last: $last) {
        nodes { fullDatabaseId body viewerDidAuthor }
      }
    }
  }
}
"""

COMMENT_HISTORY: Final = """
query CommentHistory($owner: String!, $name: String!, $number: Int!, $last: Int!, $first: Int!) {
  repository(owner: $owner, name: $name) {
    pullRequest(number: $number) {
      comments(last: $last) {
        nodes { fullDatabaseId userContentEdits(first: $first) \
{ nodes { editedAt diff editor { __typename login } } } }
      }
    }
  }
}
"""

PINNED: Final = """
query Pinned($owner: String!, $name: String!, $number: Int!) {
  repository(owner: $owner, name: $name) { issue(number: $number) { isPinned } }
}
"""

PIN: Final = """
mutation Pin($issue: ID!) { pinIssue(input: {issueId: $issue}) { issue { number } } }
"""

RECORDS: Final = """
query Records($owner: String!, $name: String!, $environments: [String!], \
$first: Int!, $after: String) {
  repository(owner: $owner, name: $name) {
    deployments(
      environments: $environments, first: $first, after: $after, \
orderBy: {field: CREATED_AT, direction: DESC}
    ) {
      nodes {
        id: databaseId task sha: commitOid payload created_at: createdAt
        creator { __typename login }
        latestStatus {
          node_id: id state description log_url: logUrl created_at: createdAt
          creator { __typename login }
        }
      }
      pageInfo { hasNextPage endCursor }
    }
  }
}
"""
