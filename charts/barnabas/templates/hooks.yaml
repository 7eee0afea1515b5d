{{- $name := include "barnabas.name" . }}
{{- $shape := dict "BROKERS" (int .Values.replicas) "CONTROLLERS" (int .Values.controllers.replicas) }}
{{- $topics := list }}
{{- range $topic, $it := .Values.topics }}
{{- $topics = append $topics (set (deepCopy $it) "name" $topic) }}
{{- end }}
{{- $users := list }}
{{- range $user, $it := .Values.users }}
{{- $users = append $users (merge (dict "name" $user "passwordVariable" (printf "PASSWORD_%d" (len $users))) $it) }}
{{- end }}
{{- /* The hook before a change still sees the old content. Unlike lookup, that works for a rollback too. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
data:
  {{- range $key, $value := $shape }}
  {{ $key }}: {{ quote $value }}
  {{- end }}
  PROTOCOL: {{ include "barnabas.protocol" . }}
  declared.json: {{ dict "topics" $topics "users" $users | toJson | quote }}
{{- range $hook, $events := dict "before" "pre-upgrade,pre-rollback" "after" "post-install,post-upgrade,post-rollback" }}
{{- $isAfter := eq $hook "after" }}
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
  backoffLimit: {{ ternary 3 0 $isAfter }}
  activeDeadlineSeconds: {{ add $.Values.hookTimeoutSeconds 60 }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        app.kubernetes.io/name: barnabas-hook
        app.kubernetes.io/instance: {{ quote $name }}
    spec:
      restartPolicy: Never
      {{- include "barnabas.pod" (list $ "ca.crt") | nindent 6 }}
        {{- if $isAfter }}
        - {name: release, configMap: {name: {{ $name }}}}
        {{- end }}
      containers:
        - name: {{ $hook }}
          {{- include "barnabas.container" (list $ $hook) | nindent 10 }}
            {{- if $isAfter }}
            - {name: release, mountPath: /etc/barnabas/release, readOnly: true}
            {{- end }}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 512Mi}
          env:
            {{- include "barnabas.env" $ | nindent 12 }}
            - {name: NAME, value: {{ quote $name }}}
            - {name: BOOTSTRAP, value: "{{ include "barnabas.service" $ }}:9092"}
            - {name: TIMEOUT, value: {{ int $.Values.hookTimeoutSeconds | quote }}}
            {{- range $key, $value := $shape }}
            - {name: {{ $key }}, value: {{ quote $value }}}
            {{- end }}
            {{- if $isAfter }}
            {{- range $users }}
            {{- if not .deleted }}
            - {name: {{ .passwordVariable }}, valueFrom: {secretKeyRef: {name: {{ quote .secret }}, key: password}}}
            {{- end }}
            {{- end }}
            {{- else }}
            {{- range list "BROKERS" "CONTROLLERS" "PROTOCOL" }}
            - {name: OLD_{{ . }}, valueFrom: {configMapKeyRef: {name: {{ $name }}, key: {{ . }}, optional: true}}}
            {{- end }}
            {{- end }}
{{- end }}
