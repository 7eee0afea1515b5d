{{- if and .Values.auth.adminSecret (not .Values.auth.nodeSecret) }}
{{- $name := include "barnabas.nodeSecret" . }}
{{- $present := dig "data" "passwords" "" (lookup "v1" "Secret" .Release.Namespace $name) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
data:
  passwords: {{ default (randAlphaNum 32 | b64enc) $present | quote }}
{{- end }}
