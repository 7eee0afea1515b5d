package io.barnabas.zookeeper;

import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.AllocateProducerIdsRequest;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import java.util.List;

/** Makes commands for the controller. */
final class Wishes {
  private Wishes() {}

  static Command<?> heartbeat(ClusterImage image, int broker, boolean wantsFence) {
    return new Command.BrokerHeartbeat(
        new BrokerHeartbeatRequest()
            .brokerId(broker)
            .brokerEpoch(image.brokers().get(broker).epoch())
            .currentMetadataOffset(image.offset())
            .wantFence(wantsFence));
  }

  static Command<?> create(String topic, int partitions, int replicas) {
    return new Command.CreateTopics(
        new CreateTopicsRequest()
            .topics(
                List.of(
                    new CreateTopicsRequest.CreatableTopic()
                        .name(topic)
                        .numPartitions(partitions)
                        .replicationFactor((short) replicas)
                        .configs(
                            List.of(
                                new CreateTopicsRequest.CreatableTopicConfig()
                                    .name("retention.ms")
                                    .value("-1"))))));
  }

  static Command<?> delete(String topic) {
    return new Command.DeleteTopics(new DeleteTopicsRequest().topicNames(List.of(topic)));
  }

  static Command<?> configure(ConfigResource resource, String name, String value) {
    return new Command.AlterConfigs(
        new AlterConfigsRequest()
            .resources(
                List.of(
                    new AlterConfigsRequest.AlterConfigsResource()
                        .resourceType(resource.type().id())
                        .resourceName(resource.name())
                        .configs(
                            List.of(
                                new AlterConfigsRequest.AlterableConfig()
                                    .name(name)
                                    .value(value))))));
  }

  /** The leader of the first partition finds all replicas in sync, which ends a move. */
  static Command<?> catchUp(ClusterImage image, TopicImage topic) {
    PartitionImage first = topic.partitions().getFirst();
    int leader = Math.max(0, first.leader());
    return new Command.AlterPartition(
        new AlterPartitionRequest()
            .brokerId(leader)
            .brokerEpoch(image.brokers().get(leader).epoch())
            .topics(
                List.of(
                    new AlterPartitionRequest.TopicData()
                        .topicId(topic.id())
                        .partitions(
                            List.of(
                                new AlterPartitionRequest.PartitionData()
                                    .leaderEpoch(first.leaderEpoch())
                                    .partitionEpoch(first.partitionEpoch())
                                    .newIsr(first.replicas()))))));
  }

  static Command<?> producerIds(ClusterImage image) {
    return new Command.AllocateProducerIds(
        new AllocateProducerIdsRequest().brokerId(0).brokerEpoch(image.brokers().get(0).epoch()));
  }
}
