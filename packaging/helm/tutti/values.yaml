# Values named as in the Camunda chart have the same meaning.
global:
  # Publishes the console and the REST API. Add the ingress controller's network to tutti.trusted-proxies.
  ingress:
    enabled: false
    className: nginx
    host: ""
    annotations: {nginx.ingress.kubernetes.io/proxy-body-size: "0"} # the server has its own limits
    tls: {enabled: false, secretName: ""}

orchestration:
  image:
    # The image is not published yet: push the image of a release to your registry.
    registry: ""
    repository: tutti
    tag: "" # defaults to the version of this chart
    pullPolicy: IfNotPresent
    pullSecrets: []

  # 1, or at least 3. A majority must be available. Every node stores all data.
  clusterSize: 1
  # Cannot change after the first start. Use at least one partition per node.
  partitionCount: 3
  # The Secret that nodes authenticate each other with. Generated once if no name is given.
  clusterSecret:
    existingSecret: ""
    existingSecretKey: secret

  # The settings below camunda.security; see docs/security.md.
  security: {}
  # Any other settings, as the tree that docs/configuration.md describes:
  #   tutti: {history: {retention: 30d}}
  configuration: {}
  # Environment variables. The first administrator, for example:
  #   - {name: TUTTI_ADMIN, valueFrom: {secretKeyRef: {name: tutti-admin, key: login}}}
  env: []
  envFrom: []

  pvcSize: 32Gi
  pvcStorageClassName: ""
  pvcAccessModes: [ReadWriteOnce]

  resources:
    requests: {cpu: 500m, memory: 512Mi}
    limits: {memory: 2Gi}

  service:
    type: ClusterIP
    annotations: {}
    httpPort: 8080
    grpcPort: 26500
    managementPort: 9600

  # A path prefix for the console and the REST API, such as /tutti.
  contextPath: ""
  ingress:
    # gRPC needs a host of its own.
    grpc:
      enabled: false
      className: nginx
      host: ""
      annotations: {nginx.ingress.kubernetes.io/backend-protocol: GRPC}
      tls: {enabled: false, secretName: ""}

  podAnnotations: {}
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# For the Prometheus operator.
prometheusServiceMonitor:
  enabled: false
  labels: {release: metrics}
  scrapeInterval: 10s
