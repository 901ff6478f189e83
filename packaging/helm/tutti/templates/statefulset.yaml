{{- $o := .Values.orchestration }}
{{- $several := gt (int $o.clusterSize) 1 }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "tutti.name" . }}
  labels: {{- include "tutti.labels" . | nindent 4 }}
spec:
  replicas: {{ $o.clusterSize }}
  serviceName: {{ include "tutti.name" . }}-nodes
  # Bootstrapping needs all nodes. Upgrades are still rolling.
  podManagementPolicy: Parallel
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
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: TUTTI_CONFIG, value: /etc/tutti/tutti.yaml}
            - {name: TUTTI_DATA, value: /data/tutti}
            - {name: TUTTI_LISTEN, value: ":8080"}
            - {name: TUTTI_MANAGEMENT, value: ":9600"}
            - {name: TUTTI_LOG_FORMAT, value: json}
            - {name: TUTTI_PARTITIONS, value: {{ $o.partitionCount | quote }}}
            {{- with $o.contextPath }}
            - {name: TUTTI_CONTEXT_PATH, value: {{ . | quote }}}
            {{- end }}
            {{- if .Values.global.ingress.enabled }}
            - {name: TUTTI_ALLOWED_HOSTS, value: {{ .Values.global.ingress.host | quote }}}
            {{- end }}
            {{- if $several }}
            - {name: TUTTI_CLUSTER_PEERS, value: {{ include "tutti.nodes" . | quote }}}
            - {name: TUTTI_CLUSTER_NODE, value: "$(POD_NAME).{{ include "tutti.name" . }}-nodes.{{ .Release.Namespace }}.svc"}
            - {name: TUTTI_CLUSTER_SECRET_FILE, value: /etc/tutti-nodes/secret}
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
          # Allow an hour for large upgrades and for waiting for peers.
          startupProbe: {httpGet: {path: /actuator/health/startup, port: management}, periodSeconds: 2, failureThreshold: 1800}
          readinessProbe: {httpGet: {path: /actuator/health/readiness, port: management}, periodSeconds: 5, timeoutSeconds: 2}
          livenessProbe: {httpGet: {path: /actuator/health/liveness, port: management}, periodSeconds: 10, timeoutSeconds: 5}
          resources: {{- toYaml $o.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: configuration, mountPath: /etc/tutti, readOnly: true}
            {{- if $several }}
            - {name: nodes, mountPath: /etc/tutti-nodes, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: configuration, secret: {secretName: {{ include "tutti.name" . }}}}
        {{- if $several }}
        - name: nodes
          secret:
            secretName: {{ $o.clusterSecret.existingSecret | default (printf "%s-nodes" (include "tutti.name" .)) }}
            items: [{key: {{ $o.clusterSecret.existingSecretKey }}, path: secret}]
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: {{- toYaml $o.pvcAccessModes | nindent 10 }}
        {{- with $o.pvcStorageClassName }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ $o.pvcSize }}}}
