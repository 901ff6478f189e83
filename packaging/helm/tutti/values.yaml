# Where names are those of the Camunda chart, they mean the same here, so that values can be taken over.
orchestration:
  image:
    # No registry has the image yet: load the one of a release and push it to yours.
    registry: ""
    repository: tutti
    tag: "" # none: the version of this chart
    pullPolicy: IfNotPresent
    pullSecrets: []

  # 1, or 3 and more, of which most must be there. Each holds everything.
  clusterSize: 1
  # Fixed once there is data; at least as many as nodes, so that all have something to decide.
  partitionCount: 3
  # What nodes show each other. Without a name the chart makes a secret once and keeps it.
  clusterSecret:
    existingSecret: ""
    existingSecretKey: secret

  # All below camunda.security: authentication, authorizations, initialization and so on, as docs/security.md has them.
  security: {}
  # Any other settings, as the tree that docs/configuration.md describes:
  #   tutti: {history: {retention: 30d}}
  configuration: {}
  # Variables of the environment, also by reference. The first administrator, for example:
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
