{{- with .Values.networkPolicy }}
{{- if .enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "tutti.name" $ }}
  labels: {{- include "tutti.labels" $ | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "tutti.selector" $ | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}, {port: grpc}]
      {{- with .apiFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    - ports: [{port: nodes}]
      from:
        - podSelector:
            matchLabels: {{- include "tutti.selector" $ | nindent 14 }}
    {{- /* A rule with an empty "from" would admit all sources. */}}
    {{- with .managementFrom }}
    - ports: [{port: management}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}
{{- end }}
