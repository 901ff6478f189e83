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

  # More than one node needs a database.
  clusterSize: 1
  # Applies at the first start. The default is 1, or 13 with a database.
  partitionCount: ""
  # With a Secret that holds a PostgreSQL URL, the nodes are a Deployment without volumes. Without one, a single node
  # keeps its data in a volume. To move existing data, see docs/cluster.md.
  database:
    existingSecret: ""
    existingSecretKey: url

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

# Limits incoming connections. The lists hold NetworkPolicy peers. Probes and kubectl port-forward are not affected.
networkPolicy:
  enabled: true
  # The sources that may reach the REST and gRPC APIs. If the list is empty, all may.
  apiFrom: []
  # The sources that may reach the management port, such as Prometheus and backup jobs. If the list is empty, none may.
  managementFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}

# For the Prometheus operator. Its pods must be among networkPolicy.managementFrom.
prometheusServiceMonitor:
  enabled: false
  labels: {release: metrics}
  scrapeInterval: 10s
