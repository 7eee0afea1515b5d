package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import io.barnabas.observability.topics.ScheduleStatus;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pending records of a schedule topic, by due time. */
final class ScheduledMessages {
  private static final int ROWS = 20;
  private static final int PREVIEW_BYTES = 400;

  private static final List<Long> HORIZONS_MS =
      Stream.of("0", "1m", "5m", "30m", "1h", "6h", "1d", "7d", "30d")
          .map(ScheduleHeaders::delayMs)
          .toList();

  private ScheduledMessages() {}

  record Place(TopicPartition partition, ScheduleStatus.Entry entry) {}

  record Row(long dueMs, Message message) {}

  /**
   * The records that fall due within a time from now, and not within the previous bar's. The last
   * bar has no time.
   */
  record Bar(@Nullable Long withinMs, long count) {}

  record Refusal(String reason, String clientId, long batches, long lastMs) {}

  /**
   * @param total the number of rows known to be available for paging
   * @param isPartial whether a search has stopped before the oldest records
   */
  record Page(
      long pending,
      long overdue,
      List<String> problems,
      Map<Integer, String> unavailable,
      int total,
      List<Row> rows,
      List<Bar> chart,
      List<Refusal> refusals,
      boolean isPartial) {}

  static Page page(Decoding decoding, Cluster cluster, Request request) throws IOException {
    int skipped =
        ROWS * Math.clamp(request.number("page", 0), 0, ScheduleStatus.MAX_LISTED / ROWS - 1);
    String text = request.text("search").strip();
    var query =
        new ScheduleStatus.Query(
            request.number("from", 0), text.isEmpty() ? skipped + ROWS + 1 : 0);
    List<RawTaggedField> asked = new ArrayList<>(query.toTags());
    asked.add(ScheduleStatus.detailsTag(new ScheduleDetailsRequest().horizonsMs(HORIZONS_MS)));
    List<Place> places = new ArrayList<>();
    Map<Integer, ScheduleStatus> known = new TreeMap<>();
    List<ScheduleDetailsResponse> details = new ArrayList<>();
    Map<Integer, String> unavailable = new TreeMap<>();
    describe(cluster, cluster.topic(request.name("topic")).topicPartitions(), asked)
        .forEach(
            (partition, outcome) -> {
              try {
                ScheduleStatus status = loadedStatus(outcome.orThrow());
                details.add(detailsIn(outcome.orThrow()));
                known.put(partition.partition(), status);
                status.next().forEach(it -> places.add(new Place(partition, it)));
              } catch (ClientException e) {
                unavailable.put(partition.partition(), String.valueOf(e.getMessage()));
              }
            });
    boolean isPartial =
        !text.isEmpty()
            && !new PendingSearch(cluster, decoding, text, query.fromMs(), places)
                .run(request.name("topic"), known.keySet());
    long pending = known.values().stream().mapToLong(ScheduleStatus::pending).sum();
    boolean listsAll = text.isEmpty() && query.fromMs() == 0 && places.size() >= query.count();
    return new Page(
        pending,
        known.values().stream().mapToLong(ScheduleStatus::overdue).sum(),
        known.values().stream()
            .map(ScheduleStatus::problem)
            .filter(it -> !it.isEmpty())
            .limit(3)
            .toList(),
        unavailable,
        Math.clamp(listsAll ? pending : places.size(), 0, ScheduleStatus.MAX_LISTED),
        rows(decoding, cluster, places, skipped),
        chart(details),
        details.stream()
            .flatMap(it -> it.refusals().stream())
            .map(it -> new Refusal(it.reason(), it.clientId(), it.batches(), it.lastMs()))
            .sorted(Comparator.comparingLong(Refusal::lastMs).reversed())
            .limit(ROWS)
            .toList(),
        isPartial);
  }

  static List<ScheduleStatus.Entry> pendingAmong(
      Cluster cluster, TopicPartition partition, List<Long> offsets) {
    List<RawTaggedField> asked = new ArrayList<>(new ScheduleStatus.Query(0, 0).toTags());
    asked.add(ScheduleStatus.detailsTag(new ScheduleDetailsRequest().offsets(offsets)));
    List<RawTaggedField> tags =
        Objects.requireNonNull(describe(cluster, List.of(partition), asked).get(partition))
            .orThrow();
    var _ = loadedStatus(tags);
    return detailsIn(tags).found().stream()
        .map(it -> new ScheduleStatus.Entry(it.dueMs(), it.offset()))
        .toList();
  }

  private static ScheduleStatus loadedStatus(List<RawTaggedField> tags) {
    return ScheduleStatus.in(tags)
        .filter(it -> !it.isLoading())
        .orElseThrow(
            () ->
                new ClientException(
                    "its leader is still loading the pending records, or the topic is a mirror or has no schedule.target"));
  }

  private static ScheduleDetailsResponse detailsIn(List<RawTaggedField> tags) {
    return ScheduleStatus.detailsIn(tags)
        .orElseThrow(() -> new ClientException("its leader has just changed. Try again"));
  }

  private static List<Bar> chart(List<ScheduleDetailsResponse> partitions) {
    return IntStream.rangeClosed(0, HORIZONS_MS.size())
        .mapToObj(
            bar ->
                new Bar(
                    bar < HORIZONS_MS.size() ? HORIZONS_MS.get(bar) : null,
                    partitions.stream().mapToLong(it -> it.dueCounts().get(bar)).sum()))
        .toList();
  }

  private static List<Row> rows(
      Decoding decoding, Cluster cluster, List<Place> places, int skipped) {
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
    return rows;
  }

  private static Map<TopicPartition, Outcome<List<RawTaggedField>>> describe(
      Cluster cluster, List<TopicPartition> partitions, List<RawTaggedField> tags) {
    String topic = partitions.getFirst().topic();
    return cluster.askLeaders(
        partitions,
        new Leaders.Question<>(
            asked ->
                new DescribeProducersRequest()
                    .unknownTaggedFields(tags)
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
                            it -> Outcome.of(it.errorCode(), it::unknownTaggedFields)))));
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
    if (describe(cluster, List.of(partition), ScheduleStatus.Query.ofOffset(offset).toTags())
        .values()
        .stream()
        .flatMap(it -> ScheduleStatus.in(it.orThrow()).stream())
        .allMatch(it -> it.next().isEmpty())) {
      throw new BadRequestException(
          "there is no pending record at this offset: it may have been delivered, replaced or cancelled");
    }
    TopicView topic = cluster.topic(partition.topic());
    Sending.send(
        cluster,
        new ProducerRecord<>(
            partition.topic(),
            partition.partition(),
            null,
            null,
            null,
            List.of(
                new RecordHeader(ScheduleHeaders.DONE, UTF_8.encode(Long.toString(offset))),
                new RecordHeader(
                    ScheduleHeaders.LOG,
                    ScheduleHeaders.logName(topic.id(), partition.partition())))));
  }
}
