{{/* The DNS name of the headless Service. Each pod's name is a subdomain of it. */}}
{{- define "barnabas.domain" -}}
{{ include "barnabas.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The release name. A subchart appends its chart name, because the parent chart may use the release name. */}}
{{- define "barnabas.defaultName" -}}
{{ .Release.Name }}{{ if not .Chart.IsRoot }}-{{ .Chart.Name }}{{ end }}
{{- end }}

{{- define "barnabas.name" -}}
{{- $renamed := and .Values.nameOverride (printf "%s-%s" .Release.Name .Values.nameOverride) }}
{{- or .Values.fullnameOverride $renamed (include "barnabas.defaultName" .) }}
{{- end }}

{{/* The Secret with the passwords of the nodes' own user. */}}
{{- define "barnabas.nodeSecret" -}}
{{ default (print (include "barnabas.name" .) "-node-login") .Values.auth.nodeSecret }}
{{- end }}

{{- define "barnabas.service" -}}
{{ include "barnabas.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "barnabas.labels" -}}
app.kubernetes.io/name: barnabas
app.kubernetes.io/instance: {{ include "barnabas.name" . | quote }}
{{- end }}

{{- define "barnabas.protocol" -}}
{{ if .Values.auth.adminSecret }}SASL_{{ end }}{{ if .Values.tls.secret }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{- define "barnabas.scheme" -}}
http{{ if .Values.tls.secret }}s{{ end }}
{{- end }}

{{/* The controllers' host names. The list is the same for three or more brokers, so scaling restarts no pod. */}}
{{- define "barnabas.voters" -}}
{{- $dedicated := int .Values.controllers.replicas }}
{{- range until (int (default (min 3 .Values.replicas) $dedicated)) }}
{{- if . }} {{ end }}{{ include "barnabas.name" $ }}{{ if $dedicated }}-controller{{ end }}-{{ . }}.{{ include "barnabas.domain" $ }}
{{- end }}
{{- end }}

{{/* The id differs for combined and dedicated controllers, so that existing volumes reject controllers that lack their metadata. */}}
{{- define "barnabas.clusterId" -}}
{{- $layout := ternary "combined" "dedicated" (eq (int .Values.controllers.replicas) 0) }}
{{- $id := printf "%s/%s/%s" .Release.Namespace (include "barnabas.name" .) $layout | sha256sum }}
{{- with and (.Values.restore).id .Values.restore }}
{{- /* Different restore options give a different cluster id. */}}
{{- $restore := list $id (toJson .id | trimAll `"`) (default "" .at) (not .allowGaps) (join "," .without) }}
{{- $id = print (trunc 11 $id) (toJson $restore | sha256sum) }}
{{- end }}
{{- trunc 21 $id }}A
{{- end }}

{{/* One word for each enabled safeguard. An upgrade may remove a safeguard only if allowRemoving lists it. */}}
{{- define "barnabas.protection" -}}
{{- $config := default dict .Values.config }}
{{- $words := list (and .Values.tls.secret "tls") (and .Values.auth.adminSecret "logins") }}
{{- $words = append $words (and (dig "authorizer.class.name" .Values.auth.adminSecret $config) "authorizer") }}
{{- range $name, $value := $config }}
{{- if and (hasSuffix "ssl.client.auth" $name) (eq (toString $value | trim | lower) "required") }}
{{- $words = append $words $name }}
{{- end }}
{{- end }}
{{- compact $words | join " " }}
{{- end }}

{{/* The names of all nodes' pods. */}}
{{- define "barnabas.pods" -}}
{{- range until (int .Values.replicas) }} {{ include "barnabas.name" $ }}-{{ . }}{{ end }}
{{- range until (int .Values.controllers.replicas) }} {{ include "barnabas.name" $ }}-controller-{{ . }}{{ end }}
{{- end }}

{{/* Converts a quantity such as 20Gi to bytes, since Kubernetes may report it in another unit. */}}
{{- define "barnabas.bytes" -}}
{{- $units := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x400 "Mi" 0x100000 "Gi" 0x40000000 "Ti" 0x10000000000 "Pi" 0x4000000000000 "m" 1e-3 }}
{{- mulf (regexFind "^[0-9.]+" .) (get $units (regexFind "[A-Za-z]*$" .)) | ceil | int64 }}
{{- end }}
