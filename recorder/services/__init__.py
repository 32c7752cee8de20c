"""What a recording needs beside the cluster: an OCI registry, a chart repository."""
