{{/* The DNS name of the headless Service, below which each pod has its own. */}}
{{- define "barnabas.domain" -}}
{{ include "barnabas.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The release's name, unless a parent chart needs that for itself. */}}
{{- define "barnabas.name" -}}
{{ .Release.Name }}{{ if not .Chart.IsRoot }}-{{ .Chart.Name }}{{ end }}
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

{{/* The controllers' host names. They do not change beyond three brokers, so scaling restarts no pod. */}}
{{- define "barnabas.voters" -}}
{{- $dedicated := int .Values.controllers.replicas }}
{{- range until (int (default (min 3 .Values.replicas) $dedicated)) }}
{{- if . }} {{ end }}{{ include "barnabas.name" $ }}{{ if $dedicated }}-controller{{ end }}-{{ . }}.{{ include "barnabas.domain" $ }}
{{- end }}
{{- end }}

{{/* Depends on the layout too, so that kept volumes refuse controllers which do not have their metadata. */}}
{{- define "barnabas.clusterId" -}}
{{- $layout := ternary "combined" "dedicated" (eq (int .Values.controllers.replicas) 0) }}
{{- printf "%s/%s/%s" .Release.Namespace (include "barnabas.name" .) $layout | sha256sum | trunc 21 }}A
{{- end }}
