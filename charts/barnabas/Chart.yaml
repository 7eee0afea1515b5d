apiVersion: v2
name: barnabas
description: An event-streaming platform that speaks the Apache Kafka protocol
version: 0.8.0
appVersion: 0.8.0
kubeVersion: '>=1.27.0-0'
