# A Secret, because the settings can contain passwords and client secrets.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "tutti.name" . }}
  labels: {{- include "tutti.labels" . | nindent 4 }}
stringData:
  tutti.yaml: |
    {{- with .Values.orchestration.configuration }}
    {{- toYaml . | nindent 4 }}
    ---
    {{- end }}
    camunda:
      security: {{- toYaml .Values.orchestration.security | nindent 8 }}
