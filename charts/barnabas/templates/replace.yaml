{{- /* Kubernetes 1.35.0 to 1.35.3 replace no pod while any pod is unready, so this Deployment deletes broken pods.
A hook would run too early, or only after Helm's wait. */}}
{{- $isNeeded := .Values.replaceBrokenPods }}
{{- if not (kindIs "bool" $isNeeded) }}
{{- $isNeeded = semverCompare ">=1.35.0-0 <1.35.4-0" .Capabilities.KubeVersion.Version }}
{{- end }}
{{- if $isNeeded }}
{{- $release := include "barnabas.name" . }}
{{- $name := print $release "-replace" }}
{{- $sets := list $release (and (int .Values.controllers.replicas) (print $release "-controller")) | compact }}
{{- $own := dict "app.kubernetes.io/name" "barnabas-hook" "app.kubernetes.io/instance" $release "app.kubernetes.io/component" "replace" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $sets }}}
  - {apiGroups: [''], resources: [pods], verbs: [get, delete], resourceNames: {{ include "barnabas.pods" . | trim | splitList " " | toJson }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
spec:
  selector: {matchLabels: {{ toJson $own }}}
  template:
    metadata: {{ mergeOverwrite (default dict .Values.jobs | deepCopy) (dict "labels" $own) | toJson }}
    spec:
      {{- include "barnabas.pod" (list . false) | nindent 6 }}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
      serviceAccountName: {{ $name }}
      containers:
        - name: replace
          {{- include "barnabas.container" (list . "replace") | nindent 10 }}
            - {name: account, mountPath: /etc/barnabas/account, readOnly: true}
          resources:
            requests: {cpu: 10m, memory: 128Mi}
            limits: {memory: 256Mi}
          env:
            - {name: NAMESPACE, value: {{ quote .Release.Namespace }}}
            - {name: STATEFUL_SETS, value: {{ join " " $sets | quote }}}
{{- end }}
