{{- $name := include "barnabas.name" . }}
{{- $declared := include "barnabas.declared" . }}
{{- $paused := "" }}
{{- range include "barnabas.pods" . | trim | splitList " " }}
{{- if or (has . (default list $.Values.maintenance)) (has "all" (default list $.Values.maintenance)) }}
{{- $paused = printf "%s%s.%s\n" $paused . (include "barnabas.domain" $) }}
{{- end }}
{{- end }}
{{- /* Pre-upgrade and pre-rollback hooks still see this ConfigMap's old content, whereas lookup would not work for a rollback.
Nodes read the ConfigMap as files, so changing it restarts no pod. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
data:
  {{- include "barnabas.shape" . | nindent 2 }}
  CHART: {{ .Chart.Version | quote }}
  PROTOCOL: {{ include "barnabas.protocol" . }}
  PROTECTION: {{ include "barnabas.protection" . | quote }}
  maintenance: {{ quote $paused }}
  declared.json: {{ quote $declared }}
{{- range $hook, $events := dict "before" "pre-upgrade" "before-rollback" "pre-rollback" "after" "post-install,post-upgrade" "after-rollback" "post-rollback" }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ $hook }}
  labels: {{- include "barnabas.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: {{ $events }}
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  {{- /* A failed check is not retried. The "after" hook is, because pods may still be restarting. */}}
  backoffLimit: {{ ternary 3 0 (hasPrefix "after" $hook) }}
  activeDeadlineSeconds: {{ add $.Values.hookTimeoutSeconds 60 }}
  ttlSecondsAfterFinished: 86400
  template: {{- include "barnabas.job" (list $ $hook) | nindent 4 }}
{{- end }}
{{- if or .Values.topics .Values.users }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-provision
  labels: {{- include "barnabas.labels" . | nindent 4 }}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels:
      app.kubernetes.io/name: barnabas-hook
      app.kubernetes.io/instance: {{ quote $name }}
      app.kubernetes.io/component: provision
  template: {{- include "barnabas.job" (list . "provision") | nindent 4 }}
{{- end }}
