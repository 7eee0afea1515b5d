{{- /* Validates combinations of values. values.schema.json validates single values. */}}
{{- $name := include "barnabas.name" . }}
{{- with .Values }}
{{- $auth := .auth.adminSecret }}
{{- $external := .external }}
{{- $config := default dict .config }}
{{- $restore := default dict .restore }}
{{- $key := (.backup).keySecret }}
{{- $hasStore := or .tieredStorage.url (hasKey $config "remote.storage.url") }}
{{- $mistakes := dict
  "the release's name, or fullnameOverride, must begin with a letter, and have at most 41 letters, digits and hyphens"
    (not (regexMatch "^[a-z][a-z0-9-]{0,40}$" $name))
  "replicas must be 1, or 3 and more: two cannot lose one"
    (eq (int .replicas) 2)
  "users and auth.superUsers need auth.adminSecret"
    (and (or .users .auth.superUsers) (not $auth))
  "external.type opens the cluster to everybody: set auth.adminSecret, or external.allowAnonymous"
    (and $external.type (not $auth) (not $external.allowAnonymous))
  "external.host and external.annotations need external.type"
    (and (or $external.host $external.annotations) (not $external.type))
  "external.host must name each LoadBalancer, as in kafka-{id}.example.com"
    (and (eq $external.type "LoadBalancer") (not (contains "{id}" $external.host)) (or (not $external.host) (gt (int .replicas) 1)))
  "external.sourceRanges needs external.type LoadBalancer"
    (and $external.sourceRanges (ne $external.type "LoadBalancer"))
  "console.ingress needs a login: set auth.adminSecret or console.passwordSecret"
    (and .console.ingress.host (not $auth) (not .console.passwordSecret))
  "console.oidc needs issuer, clientId and secret"
    (has (default dict .console.oidc | values | compact | len) (list 1 2))
  "console.oidc needs ACLs: set auth.adminSecret"
    (and (.console.oidc).issuer (not $auth))
  "console.ingress.host is missing"
    (and (values .console.ingress | compact) (not .console.ingress.host))
  "console.passwordSecret has no effect with auth.adminSecret, whose users log in to the console"
    (and .console.passwordSecret $auth)
  "tieredStorage.url is missing"
    (and (values .tieredStorage | compact) (not $hasStore))
  "monitoring.loginSecret is needed with auth.adminSecret"
    (and .monitoring.serviceMonitor $auth (not .monitoring.loginSecret))
  "monitoring.alertRules needs monitoring.serviceMonitor"
    (and .monitoring.alertRules (not .monitoring.serviceMonitor))
  "backup.keySecret needs tieredStorage.url"
    (and $key (not $hasStore))
  "restore.id is missing"
    (and (values $restore | compact) (not $restore.id))
  "restore.id needs the backup's settings: tieredStorage and backup.keySecret"
    (and $restore.id (not $key) (not (hasKey $config "remote.backup.key")))
  "config.providers must include dir, which reads auth.adminSecret and backup.keySecret"
    (and (or $auth $key) (not (dig "config.providers" "dir" $config | toString | nospace | splitList "," | has "dir")))
  "users.barnabas-node is the nodes' own user"
    (hasKey (default dict .users) "barnabas-node")
  "users.admin is set by auth.adminSecret"
    (hasKey (default dict .users) "admin") }}
{{- range $user, $it := .users }}
{{- $_ := set $mistakes (printf "users.%s.secret is missing" $user) (not (or $it.secret $it.deleted)) }}
{{- end }}
{{- range $topic, $it := .topics }}
{{- $_ := set $mistakes (printf "topics.%s.replicationFactor is more than replicas" $topic) (gt (int $it.replicationFactor) (int $.Values.replicas)) }}
{{- end }}
{{- $pods := print "all" (include "barnabas.pods" $) | splitList " " }}
{{- range .maintenance }}
{{- $_ := set $mistakes (printf "maintenance names %s, which is none of %s" . (join ", " $pods)) (not (has . $pods)) }}
{{- end }}
{{- /* The following checks use lookup, which works only when Helm itself is connected to the cluster. */}}
{{- $small := list }}
{{- $isSizeKept := false }}
{{- range and $.Release.IsUpgrade (lookup "apps/v1" "StatefulSet" $.Release.Namespace "").items | default list }}
{{- $its := dig "labels" "app.kubernetes.io/instance" "" .metadata }}
{{- if and (eq (dig "labels" "app.kubernetes.io/name" "" .metadata) "barnabas") (eq (dig "annotations" "barnabas/default-name" $its .metadata) (include "barnabas.defaultName" $)) }}
{{- $_ := set $mistakes (printf "the cluster is named %s, and %s would be a new, empty one: keep fullnameOverride and nameOverride as they were" $its $name) (ne $its $name) }}
{{- $size := (ternary $.Values $.Values.controllers (eq .metadata.name $its)).storage.size }}
{{- $was := (first .spec.volumeClaimTemplates).spec.resources.requests.storage }}
{{- $steps := printf "Run: kubectl -n %s delete statefulset %s --cascade=orphan, and upgrade again. The pods go on running" $.Release.Namespace .metadata.name }}
{{- $isSame := eq (include "barnabas.bytes" $was) (include "barnabas.bytes" $size) }}
{{- if eq .metadata.name $its }}{{ $isSizeKept = $isSame }}{{ end }}
{{- $_ := set $mistakes (printf "Kubernetes cannot change storage.size from %s to %s in place. %s" $was $size $steps) (not $isSame) }}
{{- end }}
{{- end }}
{{- range and $.Release.IsUpgrade (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace "").items | default list }}
{{- $pod := trimPrefix "data-" .metadata.name }}
{{- if and (has $pod $pods) (ne $pod .metadata.name) }}
{{- $size := (ternary $.Values.controllers $.Values (hasPrefix (print $name "-controller-") $pod)).storage.size }}
{{- $steps := printf `kubectl -n %s patch pvc %s -p '{"spec":{"resources":{"requests":{"storage":"%s"}}}}'` $.Release.Namespace .metadata.name $size }}
{{- if lt (include "barnabas.bytes" .spec.resources.requests.storage | int64) (include "barnabas.bytes" $size | int64) }}
{{- $small = append $small $steps }}
{{- end }}
{{- end }}
{{- end }}
{{- $_ := set $mistakes (printf "Claims are smaller than storage.size. Grow them first:\n%s" (join "\n" $small)) (and $small (not $isSizeKept)) }}
{{- $made := list }}
{{- range $message, $isMade := $mistakes }}
{{- if $isMade }}{{ $made = append $made $message }}{{ end }}
{{- end }}
{{- with $made }}{{ fail (join "\n" .) }}{{ end }}
{{- end }}
