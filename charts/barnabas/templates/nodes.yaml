{{- $name := include "barnabas.name" . }}
{{- $pod := .Values.pod }}
{{- $scheme := include "barnabas.scheme" . | upper }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "barnabas.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.serviceAccountAnnotations }}
{{- range $component, $group := dict "broker" .Values "controller" .Values.controllers }}
{{- if int $group.replicas }}
{{- $isBroker := eq $component "broker" }}
{{- $set := ternary $name (print $name "-controller") $isBroker }}
{{- $labels := set (include "barnabas.labels" $ | fromYaml) "app.kubernetes.io/component" $component }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $set }}
  labels: {{ toJson $labels }}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {{ toJson $labels }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $set }}
  labels: {{ toJson $labels }}
  annotations: {barnabas/default-name: {{ include "barnabas.defaultName" $ | quote }}}
spec:
  replicas: {{ int $group.replicas }}
  serviceName: {{ $name }}-nodes
  {{- /* Start pods in parallel, since none is ready without a quorum. A rolling restart still replaces one pod at a time. */}}
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector: {matchLabels: {{ toJson $labels }}}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ $group.storage.size }}}}
        {{- with $group.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
  template:
    metadata:
      labels: {{ merge dict $labels (default dict $pod.labels) | toJson }}
      annotations: {{ toJson $pod.annotations }}
    spec:
      {{- include "barnabas.pod" (list $ true) | nindent 6 }}
        {{- if $.Values.auth.adminSecret }}
        - {name: node-login, secret: {secretName: {{ include "barnabas.nodeSecret" $ | quote }}}}
        {{- end }}
        {{- range $pod.volumes }}
        - {{ toJson . }}
        {{- end }}
      serviceAccountName: {{ $name }}
      {{- range $field, $value := pick $pod "affinity" "priorityClassName" "terminationGracePeriodSeconds" "topologySpreadConstraints" }}
      {{- with $value }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- if not $pod.affinity }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
            - {weight: 100, podAffinityTerm: {topologyKey: {{ . }}, labelSelector: {matchLabels: {{ toJson $labels }}}}}
            {{- end }}
      {{- end }}
      containers:
        - name: barnabas
          {{- include "barnabas.container" (list $ "client" "node") | nindent 10 }}
            - {name: data, mountPath: /var/lib/barnabas}
            {{- if $.Values.auth.adminSecret }}
            - {name: node-login, mountPath: /etc/barnabas/node-login, readOnly: true}
            {{- end }}
            {{- range $pod.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
          resources: {{ toJson $group.resources }}
          ports:
            - {name: metrics, containerPort: 9404}
            {{- if $isBroker }}
            - {name: kafka, containerPort: 9092}
            {{- end }}
          startupProbe:
            httpGet: {path: /health, port: 9404, scheme: {{ $scheme }}}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 600
          livenessProbe:
            httpGet: {path: /health, port: 9404, scheme: {{ $scheme }}}
            timeoutSeconds: 10
            failureThreshold: 6
          {{- /* Readiness is latched. If a controller outage made pods unready, Kubernetes 1.37 would replace all outdated pods at once. */}}
          readinessProbe:
            httpGet: {path: '/ready/in-sync?latch=true', port: 9404, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
          env:
            {{- include "barnabas.env" $ | nindent 12 }}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: COMPONENT, value: {{ $component }}}
            - {name: FIRST_ID, value: {{ ternary 0 1000 $isBroker | quote }}}
            - {name: CLUSTER_ID, value: {{ include "barnabas.clusterId" $ | quote }}}
            - {name: VOTERS, value: {{ include "barnabas.voters" $ }}}
            {{- /* Inline rather than in a ConfigMap, so that a restarting container keeps its settings until its pod is replaced. */}}
            - name: SETTINGS
              value: |-
                {{- include "barnabas.settings" (list $ $component) | trim | replace "$" "$$" | nindent 16 }}
            {{- if $isBroker }}
            - {name: FIRST_FORWARDED_PORT, value: {{ int $.Values.portForward.firstPort | quote }}}
            {{- with $.Values.rackLabel }}
            - {name: RACK, valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ . }}']"}}}
            {{- end }}
            {{- if $.Values.external.host }}
            - {name: EXTERNAL_HOST, value: {{ quote $.Values.external.host }}}
            {{- else if $.Values.external.type }}
            - {name: EXTERNAL_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            {{- end }}
            {{- if eq $.Values.external.type "NodePort" }}
            - {name: FIRST_NODE_PORT, value: {{ int $.Values.external.firstNodePort | quote }}}
            {{- end }}
            {{- with ($.Values.console.oidc).secret }}
            - {name: OIDC_CLIENT_SECRET, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: client-secret}}}
            {{- end }}
            {{- with $.Values.console.passwordSecret }}
            - {name: CONSOLE_PASSWORD, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: password}}}
            {{- end }}
            {{- end }}
            {{- with ($.Values.backup).keySecret }}
            - {name: BACKUP_KEY, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: key}}}
            {{- end }}
            {{- with and ($.Values.restore).id $.Values.restore }}
            {{- $options := list (and .at (print "--at=" (replace " " "T" .at))) (and .allowGaps "--allow-gaps") (and .takeOver "--take-over") (and .without (print "--without=" (join "," .without))) }}
            - {name: RESTORE, value: {{ compact $options | join " " | quote }}}
            {{- end }}
            {{- with $secret := $.Values.tieredStorage.secret }}
            {{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
            - {name: {{ . }}, valueFrom: {secretKeyRef: {name: {{ quote $secret }}, key: {{ . }}}}}
            {{- end }}
            {{- end }}
            {{- range $pod.env }}
            - {{ toJson . }}
            {{- end }}
{{- end }}
{{- end }}
