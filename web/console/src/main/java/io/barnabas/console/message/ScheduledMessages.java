package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.topics.ScheduleStatus;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The pending records of a schedule topic, by due time. */
final class ScheduledMessages {
  private static final int ROWS = 20;
  private static final int PREVIEW_BYTES = 400;

  private ScheduledMessages() {}

  private record Place(TopicPartition partition, ScheduleStatus.Entry entry) {}

  record Row(long dueMs, Message message) {}

  /**
   * @param total the number of rows known to be available for paging
   */
  record Page(
      long pending,
      long overdue,
      List<String> problems,
      Map<Integer, String> unavailable,
      int total,
      List<Row> rows) {}

  static Page page(Decoding decoding, Cluster cluster, Request request) {
    int skipped =
        ROWS * Math.clamp(request.number("page", 0), 0, ScheduleStatus.MAX_LISTED / ROWS - 1);
    var query = new ScheduleStatus.Query(request.number("from", 0), skipped + ROWS + 1);
    List<Place> places = new ArrayList<>();
    List<ScheduleStatus> known = new ArrayList<>();
    Map<Integer, String> unavailable = new TreeMap<>();
    describe(cluster, cluster.topic(request.name("topic")).topicPartitions(), query)
        .forEach(
            (partition, outcome) -> {
              try {
                ScheduleStatus status =
                    outcome
                        .orThrow()
                        .filter(it -> !it.isLoading())
                        .orElseThrow(
                            () ->
                                new ClientException(
                                    "its leader is still loading the pending records, or the topic is a mirror or has no schedule.target"));
                known.add(status);
                status.next().forEach(it -> places.add(new Place(partition, it)));
              } catch (ClientException e) {
                unavailable.put(partition.partition(), String.valueOf(e.getMessage()));
              }
            });
    List<Row> rows = new ArrayList<>();
    PartitionReader reader = new PartitionReader(cluster, Isolation.READ_UNCOMMITTED);
    places.stream()
        .sorted(Comparator.comparing(Place::entry, ScheduleStatus.Entry.ORDER))
        .skip(skipped)
        .limit(ROWS)
        .forEach(
            it ->
                reader.read(
                    it.partition(),
                    it.entry().offset(),
                    it.entry().offset() + 1,
                    (record, status) ->
                        !rows.add(
                            new Row(
                                it.entry().dueMs(),
                                Message.of(record, status, PREVIEW_BYTES, decoding)))));
    long pending = known.stream().mapToLong(ScheduleStatus::pending).sum();
    return new Page(
        pending,
        known.stream().mapToLong(ScheduleStatus::overdue).sum(),
        known.stream().map(ScheduleStatus::problem).filter(it -> !it.isEmpty()).limit(3).toList(),
        unavailable,
        Math.clamp(
            query.fromMs() == 0 && places.size() >= query.count() ? pending : places.size(),
            0,
            ScheduleStatus.MAX_LISTED),
        rows);
  }

  private static Map<TopicPartition, Outcome<Optional<ScheduleStatus>>> describe(
      Cluster cluster, List<TopicPartition> partitions, ScheduleStatus.Query query) {
    String topic = partitions.getFirst().topic();
    return cluster.askLeaders(
        partitions,
        new Leaders.Question<>(
            asked ->
                new DescribeProducersRequest()
                    .unknownTaggedFields(query.toTags())
                    .topics(
                        List.of(
                            new DescribeProducersRequest.TopicRequest()
                                .name(topic)
                                .partitionIndexes(
                                    asked.getOrDefault(topic, List.of()).stream()
                                        .map(TopicPartition::partition)
                                        .toList()))),
            DescribeProducersResponse.class,
            response ->
                response.topics().getFirst().partitions().stream()
                    .collect(
                        Collectors.toMap(
                            it -> new TopicPartition(topic, it.partitionIndex()),
                            it ->
                                Outcome.of(
                                    it.errorCode(),
                                    () -> ScheduleStatus.in(it.unknownTaggedFields()))))));
  }

  /**
   * Cancels a pending record. Fails if the record is no longer pending, so that the user does not
   * mistake a delivered record for a cancelled record.
   */
  static void cancel(Cluster cluster, Request request) {
    TopicPartition partition =
        new TopicPartition(
            request.name("topic"),
            Math.clamp(request.numberIn("partition"), -1, Integer.MAX_VALUE));
    long offset = request.numberIn("offset");
    if (describe(cluster, List.of(partition), ScheduleStatus.Query.ofOffset(offset))
        .values()
        .stream()
        .flatMap(it -> it.orThrow().stream())
        .allMatch(it -> it.next().isEmpty())) {
      throw new BadRequestException(
          "there is no pending record at this offset: it may have been delivered, replaced or cancelled");
    }
    Sending.send(
        cluster,
        new ProducerRecord<>(
            partition.topic(),
            partition.partition(),
            null,
            null,
            null,
            List.of(new RecordHeader(ScheduleHeaders.DONE, UTF_8.encode(Long.toString(offset))))));
  }
}
