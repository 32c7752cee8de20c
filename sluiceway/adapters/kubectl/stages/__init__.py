"""Sets that bring what their own objects need (a Namespace, a CRD) and are applied in stages: decision 0132."""
