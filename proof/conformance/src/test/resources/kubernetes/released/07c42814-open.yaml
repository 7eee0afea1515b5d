# Values of 0.7.0 that do not go together with those in 07c42814-secured.yaml.
replicas: 3
enabled: true
nameOverride: kept-name
external: {type: NodePort, firstNodePort: 30192, allowAnonymous: true}
console: {passwordSecret: kept-console-password}
maintenance: [kafka-kept-name-1]
pod: {assignedUser: true}
replaceBrokenPods: false
