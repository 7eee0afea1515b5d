{{- /* Mistakes that involve several values. values.schema.json has the others. */}}
{{- $name := include "barnabas.name" . }}
{{- with .Values }}
{{- $auth := .auth.adminSecret }}
{{- $external := .external }}
{{- $mistakes := dict
  "the release's name must begin with a letter, and have at most 41 letters, digits and hyphens"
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
  "console.ingress.host is missing"
    (and (values .console.ingress | compact) (not .console.ingress.host))
  "console.passwordSecret has no effect with auth.adminSecret, whose users log in to the console"
    (and .console.passwordSecret $auth)
  "tieredStorage.url is missing"
    (and (values .tieredStorage | compact) (not .tieredStorage.url))
  "monitoring.loginSecret is needed with auth.adminSecret"
    (and .monitoring.serviceMonitor $auth (not .monitoring.loginSecret))
  "monitoring.alertRules needs monitoring.serviceMonitor"
    (and .monitoring.alertRules (not .monitoring.serviceMonitor))
  "config.providers must include dir, which reads the login of auth.adminSecret"
    (and $auth (not (default dict .config | dig "config.providers" "dir" | toString | nospace | splitList "," | has "dir")))
  "users.admin is set by auth.adminSecret"
    (hasKey (default dict .users) "admin") }}
{{- range $user, $it := .users }}
{{- $_ := set $mistakes (printf "users.%s.secret is missing" $user) (not (or $it.secret $it.deleted)) }}
{{- end }}
{{- range $topic, $it := .topics }}
{{- $_ := set $mistakes (printf "topics.%s.replicationFactor is more than replicas" $topic) (gt (int $it.replicationFactor) (int $.Values.replicas)) }}
{{- end }}
{{- range $message, $isMade := $mistakes }}
{{- if $isMade }}{{ fail $message }}{{ end }}
{{- end }}
{{- end }}
