# Values of 0.4.0 that do not go together with those in b3c6d5f2-secured.yaml.
replicas: 3
enabled: true
nameOverride: kept-name
external: {type: NodePort, firstNodePort: 30192, allowAnonymous: true}
console: {passwordSecret: kept-console-password}
maintenance: [kafka-kept-name-1]
pod: {assignedUser: true}
