{{- $name := include "barnabas.name" . }}
{{- $labels := include "barnabas.labels" . }}
{{- $external := .Values.external }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- nindent 4 $labels }}
spec:
  selector: {{- nindent 4 $labels }}
    app.kubernetes.io/component: broker
  ports:
    - {name: tcp-kafka, port: 9092}
    {{- if .Values.registry.enabled }}
    - {name: registry, port: 8081}
    {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{- nindent 4 $labels }}
spec:
  clusterIP: None
  {{- /* Nodes must reach each other before they can become ready. */}}
  publishNotReadyAddresses: true
  selector: {{- nindent 4 $labels }}
  ports:
    - {name: tcp-internal, port: 9091}
    - {name: tcp-kafka, port: 9092}
    - {name: tcp-controller, port: 9093}
    - {name: tcp-state, port: 9095}
    - {name: metrics, port: 9404}
{{- if $external.type }}
{{- range $id := until (int .Values.replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $id }}-external
  labels: {{- nindent 4 $labels }}
  annotations: {{ toJson $external.annotations | replace "{id}" (toString $id) }}
spec:
  type: {{ $external.type }}
  {{- /* An unready broker may already lead some partitions while it catches up on others. */}}
  publishNotReadyAddresses: true
  {{- with $external.sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $id }}
  ports:
    - name: tcp-kafka
      port: 9094
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.firstNodePort $id }}
      {{- end }}
{{- end }}
{{- end }}
