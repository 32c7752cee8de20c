# Cases of test_adapter.py, by the name of the test.

supported_version_is_accepted:
- v1.34.0
- v1.34.7
- v1.37.1
- v1.100.0
- v2.0.0
- 1.34.0
- v1.35.2-eks-1234567
- v1.34.0-gke.100
- v1.34.0+k3s1
- v1.35.0-alpha.1
- v1.34.1-rc.0
