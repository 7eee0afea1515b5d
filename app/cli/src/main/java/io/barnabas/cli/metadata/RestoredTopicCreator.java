package io.barnabas.cli.metadata;

import io.barnabas.backup.TopicRestore;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Creates a restored topic in a running cluster, and waits until clients can read all of it. */
record RestoredTopicCreator(Cluster cluster, TopicRestore.Plan plan, Consumer<String> out) {
  private static final long MIN_WAIT_SECONDS = 120;

  /** The minimum download rate. A slower download times out. */
  private static final long BYTES_PER_SECOND = 1 << 20;

  private static final long PAUSE_NS = 200_000_000;

  /**
   * Validates twice to detect Kafka's controller, which ignores the tagged field and generates a
   * new topic id each time.
   */
  void validate() {
    Uuid id = create(plan.topic(), true);
    if (id.equals(Uuid.ZERO) || !id.equals(create(plan.topic(), true))) {
      throw new ClientException("the active controller can't restore topics: it must run Barnabas");
    }
  }

  void create(CreatableTopic sealed) {
    create(sealed, false);
    String name = sealed.name();
    out.accept(
        "Topic %s is created, and the brokers are downloading it. The download continues if you stop this command."
            .formatted(name));
    List<TopicPartition> partitions =
        IntStream.range(0, sealed.numPartitions())
            .mapToObj(it -> new TopicPartition(name, it))
            .toList();
    Instant deadline =
        Instant.now()
            .plusSeconds(
                MIN_WAIT_SECONDS + partitions.size() * plan.sizeBytes() / BYTES_PER_SECOND);
    while (true) {
      try {
        new OffsetLookup(cluster).findAll(partitions, OffsetSpec.LATEST).forEach(this::requireEnd);
        out.accept("Topic %s is back: each partition is served up to its end.".formatted(name));
        return;
      } catch (ClientException e) {
        if (ServerErrorException.isAmong(e, ErrorCode.TOPIC_AUTHORIZATION_FAILED)) {
          out.accept("The download was not checked, as you lack Describe on the topic.");
          return;
        }
        if (Instant.now().isAfter(deadline)) {
          throw new ClientException(
              "topic %s is not fully readable; see the brokers' logs for the cause: %s"
                  .formatted(name, e.getMessage()),
              e);
        }
        LockSupport.parkNanos(PAUSE_NS);
      }
    }
  }

  private void requireEnd(TopicPartition partition, long end) {
    if (end < plan.endOffset(partition.partition())) {
      throw new ClientException(
          "%s ends at offset %d of %d"
              .formatted(partition, end, plan.endOffset(partition.partition())));
    }
  }

  private Uuid create(CreatableTopic topic, boolean validateOnly) {
    var request =
        new CreateTopicsRequest()
            .topics(List.of(topic))
            .validateOnly(validateOnly)
            .timeoutMs(cluster.config().requestTimeoutMs());
    var result = cluster.askController(request, CreateTopicsResponse.class).topics().getFirst();
    if (result.errorCode() == ErrorCode.TOPIC_ALREADY_EXISTS.code()) {
      throw new ClientException(
          "topic %s already exists: give a free name with --as".formatted(topic.name()));
    }
    ServerErrorException.check(result.errorCode(), result.errorMessage());
    return result.topicId();
  }
}
