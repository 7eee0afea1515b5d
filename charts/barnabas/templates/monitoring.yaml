{{- $name := include "barnabas.name" . }}
{{- $job := printf "%s/%s" .Release.Namespace $name }}
{{- $labels := merge dict (default dict .Values.monitoring.labels) (include "barnabas.labels" . | fromYaml) }}
{{- if .Values.monitoring.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{- include "barnabas.labels" . | nindent 6 }}
  endpoints:
    - port: metrics
      interval: 10s
      scheme: {{ include "barnabas.scheme" . }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ $job }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
      {{- with .Values.tls.secret }}
      tlsConfig:
        serverName: {{ include "barnabas.service" $ }}
        ca: {secret: {name: {{ quote . }}, key: {{ default "ca.crt" $.Values.monitoring.caKey }}}}
      {{- end }}
      {{- with .Values.monitoring.loginSecret }}
      basicAuth:
        username: {name: {{ quote . }}, key: username}
        password: {name: {{ quote . }}, key: password}
      {{- end }}
{{- end }}
{{- if .Values.monitoring.alertRules }}
{{- $rules := .Files.Get "files/prometheus-alerts.yml" | fromYaml }}
{{- /* Each metric is limited to this release, or two releases would raise each other's alerts. */}}
{{- range $rules.groups }}
{{- range .rules }}
{{- $limited := regexReplaceAll `\b(kafka|barnabas)_\w+` .expr `${0}{job="barnabas"}` | replace "}{" "," }}
{{- $_ := set . "expr" (replace `"barnabas"` (quote $job) $limited) }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec: {{- toYaml $rules | nindent 2 }}
{{- end }}
