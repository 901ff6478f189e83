{{- $o := .Values.orchestration }}
{{- $several := gt (int $o.clusterSize) 1 }}
{{- $database := $o.database.existingSecret }}
{{- if and $several (not $database) }}
{{- fail "orchestration.clusterSize above 1 needs PostgreSQL: set orchestration.database.existingSecret" }}
{{- end }}
apiVersion: apps/v1
kind: {{ if $database }}Deployment{{ else }}StatefulSet{{ end }}
metadata:
  name: {{ include "tutti.name" . }}
  labels: {{- include "tutti.labels" . | nindent 4 }}
spec:
  replicas: {{ $o.clusterSize }}
  {{- if $database }}
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  {{- else }}
  serviceName: {{ include "tutti.name" . }}-nodes
  {{- end }}
  selector:
    matchLabels: {{- include "tutti.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "tutti.labels" . | nindent 8 }}
        {{- with $o.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        # Restarts the pods when the configuration changes.
        checksum/configuration: {{ toYaml (list $o.configuration $o.security) | sha256sum }}
        {{- with $o.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      {{- with $o.image.pullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $o.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $o.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if $o.affinity }}
      affinity: {{- toYaml $o.affinity | nindent 8 }}
      {{- else if $several }}
      # Spread the pods over hosts.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "tutti.selector" . | nindent 20 }}
      {{- end }}
      containers:
        - name: tutti
          image: {{ include "tutti.image" . }}
          imagePullPolicy: {{ $o.image.pullPolicy }}
          args: [serve]
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          env:
            - {name: TUTTI_CONFIG, value: /etc/tutti/tutti.yaml}
            - {name: TUTTI_DATA, value: /data/tutti}
            - {name: TUTTI_LISTEN, value: ":8080"}
            - {name: TUTTI_MANAGEMENT, value: ":9600"}
            - {name: TUTTI_LOG_FORMAT, value: json}
            {{- with $o.partitionCount }}
            - {name: TUTTI_PARTITIONS, value: {{ . | quote }}}
            {{- end }}
            {{- with $o.contextPath }}
            - {name: TUTTI_CONTEXT_PATH, value: {{ . | quote }}}
            {{- end }}
            {{- if .Values.global.ingress.enabled }}
            - {name: TUTTI_ALLOWED_HOSTS, value: {{ .Values.global.ingress.host | quote }}}
            {{- end }}
            {{- if $database }}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: TUTTI_CLUSTER_PEER_LISTEN, value: "[$(POD_IP)]:26502"}
            - name: TUTTI_DATABASE
              valueFrom: {secretKeyRef: {name: {{ $database }}, key: {{ $o.database.existingSecretKey }}}}
            {{- end }}
            {{- with $o.env }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- with $o.envFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: grpc, containerPort: 26500}
            - {name: management, containerPort: 9600}
            - {name: nodes, containerPort: 26502}
          # Allow an hour for large upgrades and for waiting for the database.
          startupProbe: {httpGet: {path: /actuator/health/startup, port: management}, periodSeconds: 2, failureThreshold: 1800}
          readinessProbe: {httpGet: {path: /actuator/health/readiness, port: management}, periodSeconds: 5, timeoutSeconds: 2}
          livenessProbe: {httpGet: {path: /actuator/health/liveness, port: management}, periodSeconds: 10, timeoutSeconds: 5}
          resources: {{- toYaml $o.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: configuration, mountPath: /etc/tutti, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: configuration, secret: {secretName: {{ include "tutti.name" . }}}}
  {{- if $database }}
        - {name: data, emptyDir: {}}
  {{- else }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: {{- toYaml $o.pvcAccessModes | nindent 10 }}
        {{- with $o.pvcStorageClassName }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ $o.pvcSize }}}}
  {{- end }}
