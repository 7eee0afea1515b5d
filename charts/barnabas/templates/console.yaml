{{- $name := include "barnabas.name" . }}
{{- $ingress := .Values.console.ingress }}
{{- $scheme := include "barnabas.scheme" . }}
{{- if $ingress.host }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-console
  labels: {{- include "barnabas.labels" . | nindent 4 }}
spec:
  {{- /* Selects one pod, since sessions and history are per pod. The pod need not be ready, since the console is needed most in an outage. */}}
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-0
  ports:
    - {name: {{ $scheme }}, appProtocol: {{ $scheme }}, port: 8048}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}-console
  labels: {{- include "barnabas.labels" . | nindent 4 }}
  annotations: {{ toJson $ingress.annotations }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecret }}
  tls:
    - {hosts: [{{ quote $ingress.host }}], secretName: {{ quote . }}}
  {{- end }}
  rules:
    - host: {{ quote $ingress.host }}
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{ $name }}-console, port: {number: 8048}}}}
{{- end }}
