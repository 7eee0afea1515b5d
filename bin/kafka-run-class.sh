#!/bin/sh
# Runs what Kafka's class of this name does. A class that is no tool of Kafka's is run with the jars of Apache Kafka
# and those in CLASSPATH. With -apache, so is one of its tools.
. "$(dirname "$(readlink -f "$0")")/launch"

daemon='' apache=
while [ $# -gt 0 ]; do
  case $1 in
    -daemon) daemon=-daemon; shift ;;
    -apache) apache=yes; shift ;;
    -loggc) shift ;;
    -name) output=$2; shift 2 ;;
    *) break ;;
  esac
done
if [ $# = 0 ]; then
  echo "Usage: kafka-run-class.sh [-apache] [-daemon] [-name NAME] CLASS [ARGUMENT...]" >&2
  echo "Example: bin/kafka-run-class.sh kafka.tools.DumpLogSegments --files data/first-0/00000000000000000000.log" >&2
  exit 1
fi

# Kafka moved its tools between packages, but never renamed a class.
class=$1
case $apache$class in
  kafka.* | org.apache.kafka.tools.* | org.apache.zookeeper.*) name=${class##*.} ;;
  *) name= ;;
esac
case $name in
  Kafka) script=kafka-server-start.sh ;;
  AclCommand) script=kafka-acls.sh ;;
  BrokerApiVersionsCommand) script=kafka-broker-api-versions.sh ;;
  ClusterTool) script=kafka-cluster.sh ;;
  ConfigCommand) script=kafka-configs.sh ;;
  ConsoleConsumer) script=kafka-console-consumer.sh ;;
  ConsoleProducer) script=kafka-console-producer.sh ;;
  ConsumerGroupCommand) script=kafka-consumer-groups.sh ;;
  ConsumerPerformance) script=kafka-consumer-perf-test.sh ;;
  DelegationTokenCommand) script=kafka-delegation-tokens.sh ;;
  DeleteRecordsCommand) script=kafka-delete-records.sh ;;
  DumpLogSegments) script=kafka-dump-log.sh ;;
  FeatureCommand) script=kafka-features.sh ;;
  GetOffsetShell) script=kafka-get-offsets.sh ;;
  LeaderElectionCommand) script=kafka-leader-election.sh ;;
  LogDirsCommand) script=kafka-log-dirs.sh ;;
  MetadataQuorumCommand) script=kafka-metadata-quorum.sh ;;
  ProducerPerformance) script=kafka-producer-perf-test.sh ;;
  QuorumPeerMain) script=zookeeper-server-start.sh ;;
  ReassignPartitionsCommand) script=kafka-reassign-partitions.sh ;;
  StorageTool) script=kafka-storage.sh ;;
  TopicCommand) script=kafka-topics.sh ;;
  TransactionsCommand) script=kafka-transactions.sh ;;
  VerifiableConsumer) script=kafka-verifiable-consumer.sh ;;
  VerifiableProducer) script=kafka-verifiable-producer.sh ;;
  ZooKeeperMain) script=zkCli.sh ;;
  *) shift; launch_apache "$class" $daemon "$@"; exit ;;
esac
shift
case $script in
  *-start.sh) exec "$root/bin/$script" $daemon "$@" ;;
  *) exec "$root/bin/$script" "$@" ;;
esac
