"""Recording a scenario: takes against a cluster, until two of them are the same."""
