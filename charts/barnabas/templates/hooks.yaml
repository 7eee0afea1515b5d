{{- $name := include "barnabas.name" . }}
{{- $declared := include "barnabas.declared" . }}
{{- $paused := "" }}
{{- range include "barnabas.pods" . | trim | splitList " " }}
{{- if or (has . (default list $.Values.maintenance)) (has "all" (default list $.Values.maintenance)) }}
{{- $paused = printf "%s%s.%s\n" $paused . (include "barnabas.domain" $) }}
{{- end }}
{{- end }}
{{- /* The hook before a change still sees the old content. Unlike lookup, that works for a rollback too.
Nodes read it as files, so a change restarts none of them. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
data:
  {{- include "barnabas.shape" . | nindent 2 }}
  PROTOCOL: {{ include "barnabas.protocol" . }}
  PROTECTION: {{ include "barnabas.protection" . | quote }}
  maintenance: {{ quote $paused }}
  declared.json: {{ quote $declared }}
{{- range $hook, $events := dict "before" "pre-upgrade,pre-rollback" "after" "post-install,post-upgrade,post-rollback" }}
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
  {{- /* A refusal is final; after a change, pods may still be rolling. */}}
  backoffLimit: {{ ternary 3 0 (eq $hook "after") }}
  activeDeadlineSeconds: {{ add $.Values.hookTimeoutSeconds 60 }}
  ttlSecondsAfterFinished: 86400
  template: {{- include "barnabas.job" (list $ $hook) | nindent 4 }}
{{- end }}
{{- if and (or .Values.topics .Values.users) (not $paused) }}
{{- $pod := include "barnabas.job" (list . "provision") }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- /* A job cannot be changed. It has no time to live, or Argo CD would make it again. */}}
  name: {{ $name }}-provision-{{ print $pod $declared | sha256sum | trunc 8 }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
spec:
  backoffLimit: 6
  template: {{- nindent 4 $pod }}
{{- end }}
