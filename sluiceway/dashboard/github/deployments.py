"""The client's operations on deployments and their statuses."""

from sluiceway.dashboard.github import queries
from sluiceway.dashboard.github.api import PAGE_SIZE
from sluiceway.dashboard.github.base import BaseClient, parse_connection
from sluiceway.dashboard.github.models import Deployment, Json, State, Status

MAX_DESCRIPTION_LENGTH = 140
"""GitHub rejects a status with a longer description."""

DeploymentWithStatus = tuple[Deployment, Status | None]


class DeploymentClient(BaseClient):
    """The part of the client that works on deployments."""

    def get_deployment(self, deployment_id: int) -> Deployment | None:
        return self._get_or_none(f"/deployments/{deployment_id}", Deployment.model_validate)

    def list_deployments(self, limit: int, **filters: str) -> list[Deployment]:
        """Return the newest deployments of a ``task``, ``environment`` or ``sha``, newest first."""
        deployments = self._list("/deployments", Deployment.model_validate, limit, **filters)
        return sorted(deployments, key=lambda deployment: deployment.id, reverse=True)

    def list_latest_statuses(self, environment: str, limit: int) -> list[DeploymentWithStatus]:
        """Return the newest deployments of an environment, each with its latest status.

        GraphQL returns a hundred of them in one request, while REST needs a request for each.
        """
        deployments: list[DeploymentWithStatus] = []
        cursor = None
        while True:
            page, cursor = self._query(
                queries.RECORDS,
                lambda data: parse_connection(data["deployments"], _parse_with_status),
                environments=[environment],
                first=min(limit - len(deployments), PAGE_SIZE),
                after=cursor,
            )
            deployments += page
            if cursor is None or len(deployments) >= limit:
                return deployments

    def create_deployment(
        self, *, sha: str, task: str, environment: str, payload: Json, description: str
    ) -> Deployment:
        """Create a deployment, without merging anything into it or waiting for checks.

        If the response is lost, an equal deployment is looked up before retrying. ``payload`` must
        therefore name the run, so that it is unique.
        """

        def find_result() -> Deployment | None:
            similar = self.list_deployments(PAGE_SIZE, task=task, environment=environment, sha=sha)
            for deployment in similar:
                if deployment.payload == payload:
                    return deployment
            return None

        body = {
            "ref": sha,
            "task": task,
            "environment": environment,
            "payload": dict(payload),
            "description": description[:MAX_DESCRIPTION_LENGTH],
            "auto_merge": False,
            "required_contexts": [],
            "transient_environment": False,
            "production_environment": False,
        }
        return self._write("POST /deployments", body, Deployment.model_validate, find_result)

    def delete_deployment(self, deployment_id: int) -> None:
        """Delete a deployment, if it still exists. Raises ``Invalid`` if it is active."""
        self._delete(f"/deployments/{deployment_id}")

    def list_statuses(self, deployment_id: int) -> list[Status]:
        """Return the statuses of a deployment, newest first."""
        return self._list(f"/deployments/{deployment_id}/statuses", Status.model_validate)

    def create_status(
        self, deployment_id: int, state: State, description: str, log_url: str = ""
    ) -> Status:
        """Add a status to a deployment, without deactivating the others of its environment.

        If the response is lost, an equal status is looked up before retrying. Otherwise this status
        could be repeated after a newer one, and hide it.
        """
        if len(description) > MAX_DESCRIPTION_LENGTH:
            description = f"{description[: MAX_DESCRIPTION_LENGTH - 1]}…"

        def find_result() -> Status | None:
            expected = (state, description, log_url)
            for status in self.list_statuses(deployment_id):
                if (status.state, status.description, status.log_url) == expected:
                    return status
            return None

        body = {"state": state.value, "description": description, "auto_inactive": False}
        if log_url:
            body["log_url"] = log_url
        route = f"POST /deployments/{deployment_id}/statuses"
        return self._write(route, body, Status.model_validate, find_result)


def _parse_with_status(data: Json) -> DeploymentWithStatus:
    deployment = Deployment.model_validate(data)
    if data["latestStatus"] is None:
        return deployment, None
    return deployment, Status.model_validate(data["latestStatus"])
