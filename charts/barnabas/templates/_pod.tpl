{{/* Templates shared by nodes and jobs. "barnabas.pod" and "barnabas.container" end in a list, which the caller may extend. */}}

{{- define "barnabas.env" -}}
- {name: DOMAIN, value: {{ include "barnabas.domain" . }}}
- {name: NAME, value: {{ include "barnabas.name" . | quote }}}
- {name: BOOTSTRAP, value: "{{ include "barnabas.service" . }}:9092"}
- {name: PROTOCOL, value: {{ include "barnabas.protocol" . }}}
- {name: PROTECTION, value: {{ include "barnabas.protection" . | quote }}}
{{- with .Values.auth.adminSecret }}
- {name: ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: password}}}
{{- end }}
{{- end }}

{{- define "barnabas.image" -}}
{{- $repository := .Values.image.repository }}
{{- with (.Values.global).imageRegistry }}
{{- $repository = printf "%s/%s" (trimSuffix "/" .) (regexReplaceAll "^(localhost|[^/]*[.:][^/]*)/" $repository "") }}
{{- end }}
{{- printf "%s:%s" $repository (default .Chart.AppVersion .Values.image.tag) }}
{{- end }}

{{- define "barnabas.securityContext" -}}
{{- $given := default dict .Values.pod.securityContext }}
{{- $ids := dict "runAsUser" 1000 "runAsGroup" 1000 "fsGroup" 1000 }}
{{- $isAssigned := .Values.pod.assignedUser }}
{{- if not (kindIs "bool" $isAssigned) }}
{{- /* Detect OpenShift, since Helm 4 drops a null with which a parent chart would unset the ids. Pods already running as user 1000 keep that id. */}}
{{- $isDefault := eq (pick $given "runAsUser" "runAsGroup" "fsGroup" | toJson) (toJson $ids) }}
{{- $isAssigned = and $isDefault (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
{{- with and $isAssigned (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "barnabas.name" .)) }}
{{- $isAssigned = not (and .status.replicas .spec.template.spec.securityContext.runAsUser) }}
{{- end }}
{{- end }}
{{- if $isAssigned }}{{ $given = omit $given "runAsUser" "runAsGroup" "fsGroup" }}{{ end }}
{{- $restricted := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") "fsGroupChangePolicy" "OnRootMismatch" }}
{{- mergeOverwrite $restricted $given | toJson }}
{{- end }}

{{/* Arguments: the root context, and whether the pod may read the private key. */}}
{{- define "barnabas.pod" -}}
{{- $values := (first .).Values -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{ include "barnabas.securityContext" (first .) }}
{{- range $field, $value := pick $values.pod "nodeSelector" "tolerations" }}
{{- with $value }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- $secrets := list }}
{{- $global := default list ($values.global).imagePullSecrets }}
{{- range concat (ternary $global (list $global) (kindIs "slice" $global)) (default list $values.image.pullSecrets) }}
{{- $secrets = append $secrets (ternary (dict "name" .) . (kindIs "string" .)).name }}
{{- end }}
{{- with $secrets }}
imagePullSecrets:
  {{- range uniq . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
volumes:
  - {name: tmp, emptyDir: {}}
  - {name: run, emptyDir: {medium: Memory, sizeLimit: 4Mi}}
  - {name: release, configMap: {name: {{ include "barnabas.name" (first .) }}, optional: true}}
  {{- if $values.tls.secret }}
  - name: tls
    secret:
      secretName: {{ quote $values.tls.secret }}
      {{- /* Optional because ca.crt may be missing. The pod's script checks for the other files. */}}
      optional: true
      items:
        {{- range list "ca.crt" "tls.crt" (and (last .) "tls.key") | compact }}
        - {key: {{ . }}, path: {{ . }}}
        {{- end }}
  {{- end }}
{{- end }}

{{/* Arguments: the root context and the names of the scripts. */}}
{{- define "barnabas.container" -}}
{{- $root := first . -}}
image: {{ include "barnabas.image" $root | quote }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
command:
  - bash
  - -c
  - |
    {{- range rest . }}
    {{- $root.Files.Get (printf "files/%s.sh" .) | trim | nindent 4 }}
    {{- end }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  - {name: run, mountPath: /run/barnabas}
  - {name: release, mountPath: /etc/barnabas/release, readOnly: true}
  {{- if $root.Values.tls.secret }}
  - {name: tls, mountPath: /etc/barnabas/tls, readOnly: true}
  {{- end }}
{{- end }}
