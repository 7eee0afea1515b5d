{{/* What nodes and hooks share. The last two end in a list, which the caller continues. */}}

{{- define "barnabas.env" -}}
- {name: DOMAIN, value: {{ include "barnabas.domain" . }}}
- {name: PROTOCOL, value: {{ include "barnabas.protocol" . }}}
{{- with .Values.auth.adminSecret }}
- {name: ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: password}}}
{{- end }}
{{- end }}

{{/* Takes the root and the keys of the TLS Secret that the pod may read. */}}
{{- define "barnabas.pod" -}}
{{- $values := (first .).Values -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- $restricted := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") "fsGroupChangePolicy" "OnRootMismatch" }}
securityContext: {{ mergeOverwrite $restricted (default dict $values.pod.securityContext) | toJson }}
{{- range $field, $value := pick $values.pod "nodeSelector" "tolerations" }}
{{- with $value }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- with $values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
volumes:
  - {name: tmp, emptyDir: {}}
  - {name: run, emptyDir: {medium: Memory, sizeLimit: 4Mi}}
  {{- if $values.tls.secret }}
  - name: tls
    secret:
      secretName: {{ quote $values.tls.secret }}
      items:
        {{- range rest . }}
        - {key: {{ . }}, path: {{ . }}}
        {{- end }}
  {{- end }}
{{- end }}

{{/* Takes the root and the name of the script. */}}
{{- define "barnabas.container" -}}
{{- $root := first . -}}
image: {{ printf "%s:%s" $root.Values.image.repository (default $root.Chart.AppVersion $root.Values.image.tag) | quote }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
command:
  - bash
  - -c
  - |
    {{- print ($root.Files.Get "files/client.sh") ($root.Files.Get (printf "files/%s.sh" (last .))) | trim | nindent 4 }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  - {name: run, mountPath: /run/barnabas}
  {{- if $root.Values.tls.secret }}
  - {name: tls, mountPath: /etc/barnabas/tls, readOnly: true}
  {{- end }}
{{- end }}
