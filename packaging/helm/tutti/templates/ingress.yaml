{{- $o := .Values.orchestration }}
{{- range list (list "http" .Values.global.ingress $o.contextPath) (list "grpc" $o.ingress.grpc "") }}
{{- $port := index . 0 }}
{{- $ingress := index . 1 }}
{{- if $ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "tutti.name" $ }}-{{ $port }}
  labels: {{- include "tutti.labels" $ | nindent 4 }}
  annotations: {{- toYaml $ingress.annotations | nindent 4 }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    - host: {{ $ingress.host | quote }}
      http:
        paths:
          - path: {{ index . 2 | default "/" | quote }}
            pathType: Prefix
            backend: {service: {name: {{ include "tutti.name" $ }}, port: {name: {{ $port }}}}}
  {{- if $ingress.tls.enabled }}
  tls:
    - hosts: [{{ $ingress.host | quote }}]
      secretName: {{ $ingress.tls.secretName | quote }}
  {{- end }}
{{- end }}
{{- end }}
