apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namePrefix: shop-
labels:
  - pairs:
      app.kubernetes.io/part-of: shop
images:
  - name: docker.io/library/busybox
    newTag: 1.37.0
resources:
  - deployment.yaml
  - service.yaml
