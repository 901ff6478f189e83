{{- $service := .Values.orchestration.service }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tutti.name" . }}
  labels: {{- include "tutti.labels" . | nindent 4 }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type }}
  selector: {{- include "tutti.selector" . | nindent 4 }}
  ports:
    - {name: http, port: {{ $service.httpPort }}, targetPort: http}
    - {name: grpc, port: {{ $service.grpcPort }}, targetPort: grpc}
---
# Headless service for the metrics of each node, including unready ones.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tutti.name" . }}-nodes
  labels:
    {{- include "tutti.labels" . | nindent 4 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "tutti.selector" . | nindent 4 }}
  ports:
    - {name: management, port: {{ $service.managementPort }}, targetPort: management}
