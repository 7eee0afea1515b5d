{{/* The values that the pre-upgrade and pre-rollback hooks compare with the installed release. */}}
{{- define "barnabas.shape" -}}
BROKERS: {{ int .Values.replicas | quote }}
CONTROLLERS: {{ int .Values.controllers.replicas | quote }}
RESTORED: {{ and (.Values.restore).id (include "barnabas.clusterId" .) | default "" | quote }}
{{- /* Pods restart only if a pod template changes, not if the replica count or a volume size changes. */}}
{{- $templates := regexFindAll `(?m)^  template:(\n( {3}.*)?)*` (include (print .Template.BasePath "/nodes.yaml") .) -1 }}
PODS: {{ print $templates (include "barnabas.pods" .) | sha256sum | trunc 16 | quote }}
POD_SPECS: {{ print $templates | sha256sum | trunc 16 | quote }}
PAUSED: {{ join " " .Values.maintenance | quote }}
ALLOW_REMOVING: {{ join " " .Values.allowRemoving | quote }}
{{- end }}

{{- define "barnabas.declared" -}}
{{- $topics := list }}
{{- range $topic, $it := .Values.topics }}
{{- $topics = append $topics (set (deepCopy $it) "name" $topic) }}
{{- end }}
{{- $users := list }}
{{- range $user, $it := .Values.users }}
{{- $users = append $users (merge (dict "name" $user "passwordVariable" (printf "PASSWORD_%d" (len $users))) $it) }}
{{- end }}
{{- dict "topics" $topics "users" $users | toJson }}
{{- end }}

{{/* A job's pod template. Arguments: the root context and the job's name. */}}
{{- define "barnabas.job" -}}
{{- $root := first . }}
{{- $job := last . }}
{{- $script := trimSuffix "-rollback" $job }}
{{- $values := $root.Values }}
{{- $name := include "barnabas.name" $root }}
{{- /* Jobs inherit only the nodes' Istio and Linkerd metadata. Other sidecars would keep a job from completing. */}}
{{- $meta := dict "labels" dict "annotations" dict }}
{{- range $kind, $inherited := $meta }}
{{- range $key, $value := default dict (get $values.pod $kind) }}
{{- if regexMatch `(^|\.)(istio|linkerd)\.io/` $key }}{{ $_ := set $inherited $key $value }}{{ end }}
{{- end }}
{{- end }}
{{- /* Wait for the sidecar to start, because the job can only shut down a running sidecar. */}}
{{- $proxy := dig "proxy.istio.io/config" "" $meta.annotations | fromYaml }}
{{- $_ := set $meta.annotations "proxy.istio.io/config" (set $proxy "holdApplicationUntilProxyStarts" true | toJson) }}
{{- $_ := set $meta.annotations "config.linkerd.io/proxy-admin-shutdown" "enabled" }}
{{- $own := dict "labels" (dict "app.kubernetes.io/name" "barnabas-hook" "app.kubernetes.io/instance" $name "app.kubernetes.io/component" $job) -}}
metadata: {{ mergeOverwrite $meta (default dict $values.jobs | deepCopy) $own | toJson }}
spec:
  restartPolicy: {{ ternary "Always" "Never" (eq $job "provision") }}
  {{- include "barnabas.pod" (list $root (include "barnabas.protection" $root | contains "ssl.client.auth")) | nindent 2 }}
  containers:
    - name: {{ $script }}
      {{- include "barnabas.container" (list $root "job" "client" $script) | nindent 6 }}
      resources:
        requests: {{ ternary "{cpu: 10m, memory: 32Mi}" "{cpu: 100m, memory: 128Mi}" (eq $job "provision") }}
        limits: {memory: 512Mi}
      env:
        {{- include "barnabas.env" $root | nindent 8 }}
        - {name: JOB, value: {{ $job }}}
        - {name: TIMEOUT, value: {{ int $values.hookTimeoutSeconds | quote }}}
        {{- range $key, $value := include "barnabas.shape" $root | fromYaml }}
        - {name: {{ $key }}, value: {{ quote $value }}}
        {{- end }}
        {{- if eq $script "before" }}
        - {name: USERS, value: {{ default dict $values.users | keys | sortAlpha | join " " | quote }}}
        - {name: ALLOW_DOWNTIME, value: {{ ternary "" "yes" (not $values.allowDowntime) | quote }}}
        {{- range list "CHART" "BROKERS" "CONTROLLERS" "PROTOCOL" "PROTECTION" "RESTORED" "PODS" "POD_SPECS" }}
        - {name: OLD_{{ . }}, valueFrom: {configMapKeyRef: {name: {{ $name }}, key: {{ . }}, optional: true}}}
        {{- end }}
        {{- else }}
        - {name: DECLARED, value: {{ include "barnabas.declared" $root | sha256sum | quote }}}
        {{- range (include "barnabas.declared" $root | fromJson).users }}
        {{- if not .deleted }}
        - {name: {{ .passwordVariable }}, valueFrom: {secretKeyRef: {name: {{ quote .secret }}, key: password}}}
        {{- end }}
        {{- end }}
        {{- end }}
        {{- if eq $script "provision" }}
        {{- $config := default dict $values.config }}
        - {name: PARTITIONS, value: {{ dig "num.partitions" -1 $config | toString | quote }}}
        - {name: REPLICATION_FACTOR, value: {{ dig "default.replication.factor" (ternary 3 -1 (ge (int $values.replicas) 3)) $config | toString | quote }}}
        {{- end }}
{{- end }}
