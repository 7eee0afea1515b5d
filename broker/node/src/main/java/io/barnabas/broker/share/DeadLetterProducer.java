package io.barnabas.broker.share;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ShareConfig;
import io.barnabas.coordinator.share.delivery.ShareWorld;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.log.AppendResult;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.RequiredAcks;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Appends dead letters to their topic, on a local or remote leader. A user who can set a group's
 * configs needs no permission on that topic. As in Kafka, the topic must therefore have the
 * configured name prefix and be enabled as a dead-letter topic.
 *
 * @param started the broker's static config
 */
record DeadLetterProducer(
    Shard shard,
    BrokerConfig started,
    Supplier<ClusterImage> image,
    Partitions partitions,
    OtherBrokers others,
    TopicCreation topics)
    implements ShareWorld.DeadLetterSink {
  private static final String ENABLE = "errors.deadletterqueue.group.enable";
  private static final int TIMEOUT_MS = 20_000;

  @Override
  public CompletionStage<Void> append(String name, int sourcePartition, ByteBuffer batch) {
    ClusterImage current = image.get();
    ShareConfig config = EffectiveConfig.of(started, current).shares();
    if (!name.startsWith(config.deadLetterTopicPrefix()) || name.startsWith("__")) {
      return refused(name + " does not begin with " + config.deadLetterTopicPrefix());
    }
    TopicImage topic = current.topics().find(name);
    if (topic == null) {
      return config.createsDeadLetterTopics()
          ? topics.create(creatable(name)).thenCompose(_ -> refused(name + " is being created"))
          : refused("the topic " + name + " does not exist");
    }
    String isEnabled = current.configs(ConfigResource.ofTopic(name)).getOrDefault(ENABLE, "");
    return Boolean.parseBoolean(isEnabled.strip())
        ? append(topic, sourcePartition % topic.partitions().size(), batch)
        : refused("the topic " + name + " lacks " + ENABLE + "=true");
  }

  private static CreatableTopic creatable(String name) {
    return new CreatableTopic()
        .name(name)
        .numPartitions(-1)
        .replicationFactor((short) -1)
        .configs(List.of(new CreatableTopicConfig().name(ENABLE).value("true")));
  }

  private CompletionStage<Void> append(TopicImage topic, int index, ByteBuffer batch) {
    TopicPartition partition = new TopicPartition(topic.name(), index);
    OptionalInt leader = others.leaderOf(partition);
    if (leader.isPresent()) {
      return produce(leader.getAsInt(), topic, index, batch);
    }
    Acknowledgement acks = new Acknowledgement(RequiredAcks.ALL, TIMEOUT_MS, () -> {});
    return partitions
        .<AppendResult>askToAppend(
            shard, partition, batch.remaining(), own -> own.append(batch, acks))
        .thenAccept(_ -> {});
  }

  private CompletionStage<Void> produce(int broker, TopicImage topic, int index, ByteBuffer batch) {
    var partition =
        new ProduceRequest.PartitionProduceData().index(index).records(Outbound.of(batch));
    var data =
        new ProduceRequest.TopicProduceData()
            .name(topic.name())
            .topicId(topic.id())
            .partitionData(List.of(partition));
    var request =
        new ProduceRequest().acks((short) -1).timeoutMs(TIMEOUT_MS).topicData(List.of(data));
    return others
        .ask(shard, broker, request, ProduceResponse.class)
        .thenAccept(
            response -> {
              var result =
                  ShareStateMessages.only(
                      ShareStateMessages.only(response.responses()).partitionResponses());
              ShareStateMessages.requireSuccess(result.errorCode(), result.errorMessage());
            });
  }

  private static CompletionStage<Void> refused(String why) {
    return CompletableFuture.failedStage(
        new RefusedException(ErrorCode.INVALID_TOPIC_EXCEPTION, why));
  }
}
