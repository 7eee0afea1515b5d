# The values of 0.3.0 that do not go together with those in cde3cb18-secured.yaml.
replicas: 3
external: {type: NodePort, firstNodePort: 30192, allowAnonymous: true}
console: {passwordSecret: kept-console-password}
