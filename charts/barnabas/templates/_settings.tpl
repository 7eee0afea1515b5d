{{/* The properties that the pods of one StatefulSet share. Arguments: the root context and the component. */}}
{{- define "barnabas.settings" -}}
{{- $root := first . }}
{{- $values := $root.Values }}
{{- $isBroker := eq (last .) "broker" }}
{{- $hasTls := not (empty $values.tls.secret) }}

{{- /* config may override $defaults, but not $fixed. */}}
{{- $defaults := dict
  "balancer.enable" true
  "config.providers" "env,file,dir"
  "min.insync.replicas" (min 2 $values.replicas)
  "replica.selector.class" "org.apache.kafka.common.replica.RackAwareReplicaSelector" }}
{{- /* In a smaller cluster, topics gain replicas as it grows. */}}
{{- if ge (int $values.replicas) 3 }}
{{- $_ := set $defaults "default.replication.factor" 3 }}
{{- end }}
{{- $fixed := dict
  "controller.listener.names" "CONTROLLER"
  "controller.quorum.bootstrap.servers" (printf "%s:9093" (include "barnabas.voters" $root | replace " " ":9093,"))
  "inter.broker.listener.name" "INTERNAL"
  "listener.security.protocol.map" ("CLIENT:*,INTERNAL:*,FORWARDED:*,EXTERNAL:*,CONTROLLER:*" | replace "*" (include "barnabas.protocol" $root))
  "metrics.host" "0.0.0.0"
  "metrics.port" 9404
  "metrics.tls" $hasTls }}

{{- if $hasTls }}
{{- $_ := merge $fixed (dict
  "ssl.keystore.type" "PEM"
  "ssl.keystore.location" "/run/barnabas/node.pem"
  "ssl.truststore.type" "PEM"
  "ssl.truststore.location" "/etc/barnabas/tls/ca.crt") }}
{{- end }}

{{- if $values.auth.adminSecret }}
{{- $_ := merge $defaults (dict
  "authorizer.class.name" "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
  "console.users.pattern" "(?!admin$).*"
  "sasl.enabled.mechanisms" "SCRAM-SHA-512") }}
{{- $_ := merge $fixed (dict
  "sasl.mechanism.controller.protocol" "SCRAM-SHA-512"
  "sasl.mechanism.inter.broker.protocol" "SCRAM-SHA-512"
  "sasl.node.passwords.location" "/etc/barnabas/node-login/passwords"
  "super.users" (printf "User:%s" (concat (list "admin") (default list $values.auth.superUsers) (list "barnabas-node") | join ";User:"))) }}
{{- range list "client" "internal" "forwarded" "external" "controller" }}
{{- $_ := set $fixed (printf "listener.name.%s.scram-sha-512.sasl.jaas.config" .) "${dir:/run/barnabas:login}" }}
{{- end }}
{{- end }}

{{- /* Disable a controller's console: it has no users, and would trust anyone on a forwarded port. */}}
{{- if not $isBroker }}{{ $_ := set $defaults "console.port" -1 }}{{ end }}
{{- with and $isBroker $values.console.ingress.host }}
{{- $_ := merge $fixed (dict "console.host" "0.0.0.0" "console.port" 8048 "console.tls" $hasTls) }}
{{- $_ := set $defaults "console.public.url" (printf "%s://%s" (ternary "http" "https" (empty $values.console.ingress.tlsSecret)) .) }}
{{- end }}

{{- with and $isBroker ($values.console.oidc).issuer $values.console.oidc }}
{{- $_ := merge $fixed (dict "console.oidc.issuer" .issuer "console.oidc.client.id" .clientId "console.oidc.client.secret" "${dir:/run/barnabas:oidc-secret}") }}
{{- end }}

{{- if and $isBroker $values.registry.enabled }}
{{- $_ := merge $fixed (dict "schema.registry.host" "0.0.0.0" "schema.registry.port" 8081 "schema.registry.listener.name" "CLIENT") }}
{{- end }}

{{- range $key, $name := dict "url" "remote.storage.url" "endpoint" "remote.storage.s3.endpoint" "region" "remote.storage.s3.region" }}
{{- with get $values.tieredStorage $key }}{{ $_ := set $fixed $name . }}{{ end }}
{{- end }}

{{- if ($values.backup).keySecret }}
{{- $_ := merge $fixed (dict "remote.backup.enable" true "remote.backup.key" "${dir:/run/barnabas:backup-key}") }}
{{- end }}

{{- $ofPod := list "node.id" "broker.id" "process.roles" "listeners" "advertised.listeners" "broker.rack" "log.dir" "log.dirs"
  "metadata.log.dir" "controller.quorum.voters" "controller.quorum.auto.join.enable" "zookeeper.connect" }}
{{- range $name, $_ := $values.config }}
{{- if or (hasKey $fixed $name) (has $name $ofPod) }}{{ fail (printf "config.%s is decided by the chart" $name) }}{{ end }}
{{- end }}

{{- range $name, $value := mergeOverwrite $defaults $fixed (default dict $values.config) }}
{{- /* Without toJson, Helm would print a large number with an exponent. */}}
{{ $name }}={{ ternary $value (toJson $value) (kindIs "string" $value) | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}
{{- end }}
{{- end }}
