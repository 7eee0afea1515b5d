package io.barnabas.cli.trial;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.ledger.LedgerValue;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.io.PrintStream;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads a trial's topic from its start, and compares it with the ledger. Use an instance only once.
 */
final class TrialCheck {
  private static final Duration POLL = Duration.ofMillis(100);

  /** With acks=1, an acknowledged record may still be above the high watermark. */
  private static final long LATE_RECORDS_NS = SECONDS.toNanos(5);

  private static final long PATIENCE_NS = SECONDS.toNanos(60);

  private final TrialLedger ledger;
  private final PrintStream out;
  private final List<PartitionCheck> partitions;
  private long unknown;

  TrialCheck(TrialLedger ledger, PrintStream out) {
    this.ledger = ledger;
    this.out = out;
    partitions =
        IntStream.range(0, ledger.partitions())
            .mapToObj(it -> new PartitionCheck(ledger.acknowledgedBy(it)))
            .toList();
  }

  static Map<TopicPartition, StartPosition> fromStart(TrialLedger ledger) {
    return IntStream.range(0, ledger.partitions())
        .boxed()
        .collect(
            Collectors.toMap(
                it -> new TopicPartition(ledger.topic, it), _ -> new StartPosition.Earliest()));
  }

  /**
   * Prints the result, and returns whether each acknowledged record is there once, and in order.
   *
   * @throws ClientException if the topic can't be read to its end
   */
  boolean run(ClientProperties settings) {
    try (Cluster cluster = Cluster.of(settings, "barnabas-trial-check");
        Consumer<String, String> consumer =
            Consumer.open(cluster, settings, Deserializer.string(), Deserializer.string())) {
      if (lacksTopic(cluster)) {
        out.println(
            "The cluster has no topic %s. All its records are lost, unless this is another cluster."
                .formatted(ledger.topic));
        return false;
      }
      Map<TopicPartition, StartPosition> starts = fromStart(ledger);
      cluster.topic(ledger.topic);
      OffsetLookup offsets = new OffsetLookup(cluster);
      Map<TopicPartition, Long> ends = offsets.findAll(starts.keySet(), OffsetSpec.LATEST);
      if (offsets.findAll(starts.keySet(), OffsetSpec.EARLIEST).values().stream()
          .anyMatch(it -> it > 0)) {
        out.println(
            "The topic no longer starts at offset 0. Records that retention or a request has deleted count as lost.");
      }
      consumer.assign(starts);
      read(consumer, ends);
    }
    if (unknown > 0) {
      out.println("Corrupt, or written by others: " + unknown + " records");
    }
    return print("Lost", it -> it.lost)
            + print("Repeated", it -> it.repeated)
            + print("Out of order", it -> it.reordered)
        == 0;
  }

  private boolean lacksTopic(Cluster cluster) {
    var request =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(ledger.topic)));
    MetadataResponse response = cluster.askAny(request, MetadataResponse.class);
    // Kafka responds before it has loaded its metadata, and then knows neither brokers nor topics.
    if (response.brokers().isEmpty()) {
      throw new ClientException("the cluster lists no brokers yet");
    }
    return response.topics().stream()
        .anyMatch(it -> it.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
  }

  private void read(Consumer<String, String> consumer, Map<TopicPartition, Long> ends) {
    long readNs = System.nanoTime();
    while (true) {
      List<ConsumerRecord<String, String>> records = consumer.poll(POLL);
      records.forEach(this::check);
      readNs = records.isEmpty() ? readNs : System.nanoTime();
      ends.entrySet().removeIf(it -> consumer.position(it.getKey()) >= it.getValue());
      long idleNs = System.nanoTime() - readNs;
      if (ends.isEmpty()
          && (idleNs > LATE_RECORDS_NS || partitions.stream().allMatch(it -> it.lost.isEmpty()))) {
        return;
      }
      if (idleNs > PATIENCE_NS) {
        throw new ClientException("no records have come from " + ends.keySet() + " for a minute");
      }
    }
  }

  private void check(ConsumerRecord<String, String> record) {
    int partition = record.partition().partition();
    LedgerValue.parse(
            ledger.topic,
            partition,
            ledger.recordBytes,
            Objects.requireNonNullElse(record.value(), ""))
        .ifPresentOrElse(it -> partitions.get(partition).onRecord(it.sequence()), () -> unknown++);
  }

  private long print(String fault, Function<PartitionCheck, BitSet> records) {
    long count = partitions.stream().map(records).mapToLong(BitSet::cardinality).sum();
    out.printf("%-18s %d records%n", fault + ":", count);
    for (int partition = 0; partition < partitions.size(); partition++) {
      BitSet found = records.apply(partitions.get(partition));
      if (!found.isEmpty()) {
        out.println(
            "  partition " + partition + ", sequence numbers " + TrialLedger.rangesOf(found));
      }
    }
    return count;
  }
}
