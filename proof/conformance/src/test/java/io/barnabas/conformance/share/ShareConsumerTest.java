package io.barnabas.conformance.share;

import static io.barnabas.conformance.share.ShareClients.handle;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.ShareAcknowledgeRequest;
import io.barnabas.protocol.message.ShareAcknowledgeResponse;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareFetchResponse.AcquiredRecords;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShareConsumerTest {
  private static final int CONSOLE_PORT = Ports.free();
  private static final int MAX_LOCK_MS = 60_000;
  private static BrokerProcess process;
  private static Admin admin;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    process =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .forGroups()
                .with("console.port", "" + CONSOLE_PORT)
                .with("share.coordinator.state.topic.num.partitions", "3")
                .with("group.share.min.record.lock.duration.ms", "1000"));
    process.awaitReady();
    admin = Admin.create(Map.of("bootstrap.servers", process.broker().bootstrapServers()));
  }

  @AfterAll
  static void stop() throws IOException {
    admin.close();
    process.close();
  }

  /** Creates a topic with one partition, and configures its share group. */
  private static ShareClients queue(String name, Map<String, String> configs) throws Exception {
    admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    ShareClients clients = new ShareClients(process.broker().bootstrapServers(), name);
    clients.configure(admin, configs);
    return clients;
  }

  /** Sends each value with its first character as the key, and with a header. */
  private static void send(ShareClients clients, List<String> values) {
    try (var producer = clients.producer(Map.of("linger.ms", 60_000, "compression.type", "lz4"))) {
      for (String value : values) {
        var record = new ProducerRecord<>(clients.name(), value.substring(0, 1), value);
        record.headers().add("trace", value.getBytes(UTF_8));
        producer.send(record);
      }
    }
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }

  private static List<String> values(List<ConsumerRecord<String, String>> records) {
    return records.stream().map(it -> it.value() + "/" + it.deliveryCount().orElseThrow()).toList();
  }

  private static long lag(String name) throws Exception {
    return admin
        .listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
        .partitionsToOffsetInfo(name)
        .get()
        .get(new TopicPartition(name, 0))
        .lag()
        .orElseThrow();
  }

  private static String metrics() {
    try (HttpClient http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + CONSOLE_PORT + "/metrics"))
              .build();
      return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
    }
  }

  @Test
  void aRecordIsAcceptedRejectedOrReleasedUpToTheLimit() throws Exception {
    ShareClients clients = queue("types", Map.of("share.delivery.count.limit", "3"));
    send(clients, List.of("ACCEPT", "RELEASE", "REJECT"));
    try (var member = clients.member(Map.of())) {
      assertThat(values(handle(member, 5, it -> AcknowledgeType.valueOf(it.value()))))
          .containsExactly("ACCEPT/1", "RELEASE/1", "REJECT/1", "RELEASE/2", "RELEASE/3");
    }
    assertThat(lag("types")).isZero();
  }

  @Test
  void aPartitionHasNoStartOffsetBeforeItsFirstAcknowledgement() throws Exception {
    ShareClients clients = queue("untouched", Map.of());
    var partition = new TopicPartition("untouched", 0);
    var asked = Map.of("untouched", new ListShareGroupOffsetsSpec());
    send(clients, List.of("a"));
    try (var member = clients.member(Map.of("share.acknowledgement.mode", "implicit"))) {
      Eventually.holds(() -> !member.poll(Duration.ofMillis(100)).isEmpty(), () -> "no record");
      assertThat(admin.listShareGroupOffsets(asked).partitionsToOffsetInfo("untouched").get())
          .containsEntry(partition, null);
      member.commitSync();
    }
    assertThat(lag("untouched")).isZero();
  }

  /** The expected sizes are those of Kafka 4.4. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void fromHalfTheDeliveryLimitOnEachAttemptHasHalfAsManyRecords(boolean releasesInFetch)
      throws Exception {
    ShareClients clients =
        queue("halved-" + releasesInFetch, Map.of("share.delivery.count.limit", "8"));
    ShareFetchRequest request = rawFetch(clients).maxRecords(500).batchSize(500);
    try (var producer = clients.producer(Map.of())) {
      for (String value : numbers(16)) {
        producer.send(new ProducerRecord<>(clients.name(), value)).get();
      }
    }
    List<Integer> sizes = new ArrayList<>();
    try (Wire wire = Wire.to(process.broker())) {
      int epoch = 0;
      for (int deliveries = 0; deliveries < 16 * 8; deliveries += sizes.getLast()) {
        var acquired = acquire(wire, request.shareSessionEpoch(epoch++));
        sizes.add(
            acquired.stream().mapToInt(it -> (int) (it.lastOffset() - it.firstOffset() + 1)).sum());
        if (releasesInFetch) {
          releaseIn(request, acquired);
        } else {
          release(wire, request.shareSessionEpoch(epoch++), acquired);
        }
      }
    }
    assertThat(sizes)
        .containsExactly(
            16, 16, 16, 16, 8, 4, 2, 1, 1, 2, 1, 1, 4, 2, 1, 1, 2, 1, 1, 8, 4, 2, 1, 1, 2, 1, 1, 4,
            2, 1, 1, 2, 1, 1);
  }

  @Test
  void theAcquireModeDecidesWhetherABatchIsSplit() throws Exception {
    ShareClients clients = queue("modes", Map.of());
    send(clients, numbers(100));
    try (var member =
        clients.member(Map.of("max.poll.records", 5, "share.acquire.mode", "record_limit"))) {
      assertThat(handle(member, 1, _ -> ACCEPT)).hasSize(5);
    }
    assertThat(lag("modes")).isEqualTo(95);
    ShareClients whole = queue("whole", Map.of());
    send(whole, numbers(100));
    try (var member = whole.member(Map.of("max.poll.records", 5))) {
      assertThat(handle(member, 1, _ -> ACCEPT)).hasSize(100);
    }
  }

  /**
   * Starts the group with one accepted record, and returns a request for those after it. Raw
   * requests have a fixed order, while Kafka's client might fetch again in the background.
   */
  private static ShareFetchRequest rawFetch(ShareClients clients) throws Exception {
    send(clients, List.of("first"));
    try (var member = clients.member(Map.of())) {
      handle(member, 1, _ -> ACCEPT);
    }
    var id =
        admin
            .describeTopics(List.of(clients.name()))
            .allTopicNames()
            .get()
            .get(clients.name())
            .topicId();
    var topic =
        new ShareFetchRequest.FetchTopic()
            .topicId(Uuid.parse(id.toString()))
            .partitions(List.of(new ShareFetchRequest.FetchPartition()));
    return new ShareFetchRequest()
        .groupId(clients.name())
        .memberId("holder")
        .maxWaitMs(20_000)
        .topics(List.of(topic));
  }

  private static List<AcquiredRecords> acquire(Wire wire, ShareFetchRequest request)
      throws IOException {
    var response = (ShareFetchResponse) wire.call(ApiKey.SHARE_FETCH, 2, request);
    var acquired = response.responses().getFirst().partitions().getFirst().acquiredRecords();
    assertThat(acquired).isNotEmpty();
    return acquired;
  }

  private static void releaseIn(ShareFetchRequest request, List<AcquiredRecords> acquired) {
    var batches =
        acquired.stream()
            .map(
                it ->
                    new ShareFetchRequest.AcknowledgementBatch()
                        .firstOffset(it.firstOffset())
                        .lastOffset(it.lastOffset())
                        .acknowledgeTypes(List.of(RELEASE.id)))
            .toList();
    request.topics().getFirst().partitions().getFirst().acknowledgementBatches(batches);
  }

  private static void release(Wire wire, ShareFetchRequest session, List<AcquiredRecords> acquired)
      throws IOException {
    var batches =
        acquired.stream()
            .map(
                it ->
                    new ShareAcknowledgeRequest.AcknowledgementBatch()
                        .firstOffset(it.firstOffset())
                        .lastOffset(it.lastOffset())
                        .acknowledgeTypes(List.of(RELEASE.id)))
            .toList();
    var partition =
        new ShareAcknowledgeRequest.AcknowledgePartition().acknowledgementBatches(batches);
    var topic =
        new ShareAcknowledgeRequest.AcknowledgeTopic()
            .topicId(session.topics().getFirst().topicId())
            .partitions(List.of(partition));
    var request =
        new ShareAcknowledgeRequest()
            .groupId(session.groupId())
            .memberId(session.memberId())
            .shareSessionEpoch(session.shareSessionEpoch())
            .topics(List.of(topic));
    var response = (ShareAcknowledgeResponse) wire.call(ApiKey.SHARE_ACKNOWLEDGE, 2, request);
    assertThat(response.responses().getFirst().partitions().getFirst().errorCode()).isZero();
  }

  /**
   * Acquires a new record.
   *
   * @param lockMs the duration of this lock; later locks get the broker's maximum
   */
  private static Wire hold(ShareClients clients, int lockMs) throws Exception {
    ShareFetchRequest request = rawFetch(clients).maxRecords(1);
    send(clients, List.of("held"));
    clients.configure(admin, Map.of("share.record.lock.duration.ms", "" + lockMs));
    Wire wire = Wire.to(process.broker());
    assertThat(acquire(wire, request)).hasSize(1);
    clients.configure(admin, Map.of("share.record.lock.duration.ms", "" + MAX_LOCK_MS));
    return wire;
  }

  @Test
  void anExpiredLockGoesToAnotherMember() throws Exception {
    ShareClients clients = queue("expiry", Map.of());
    try (Wire _ = hold(clients, 3_000);
        var other = clients.member(Map.of())) {
      assertThat(values(handle(other, 1, _ -> ACCEPT))).containsExactly("held/2");
    }
  }

  @Test
  void theRestFlowsPastAHeldRecord() throws Exception {
    ShareClients clients =
        queue(
            "bypass",
            Map.of(
                "share.head.of.line.bypass.enable",
                "true",
                "share.partition.max.record.locks",
                "100"));
    try (Wire _ = hold(clients, MAX_LOCK_MS);
        var other = clients.member(Map.of("share.acquire.mode", "record_limit"))) {
      send(clients, numbers(2_000));
      assertThat(handle(other, 2_000, _ -> ACCEPT)).hasSize(2_000);
      assertThat(lag("bypass")).isEqualTo(1);
    }
  }

  @Test
  void aRenewedRecordStaysWithItsMemberInTheSameDelivery() throws Exception {
    ShareClients clients = queue("renewal", Map.of());
    send(clients, List.of("long"));
    try (var member = clients.member(Map.of())) {
      handle(member, 1, _ -> RENEW);
      assertThat(values(handle(member, 1, _ -> ACCEPT))).containsExactly("long/1");
    }
    assertThat(lag("renewal")).isZero();
  }

  @Test
  void abortedRecordsAreNotDeliveredWithReadCommitted() throws Exception {
    ShareClients clients = queue("committed", Map.of("share.isolation.level", "read_committed"));
    try (var producer = clients.producer(Map.of("transactional.id", "t"))) {
      producer.initTransactions();
      for (String value : List.of("aborted", "first", "aborted", "second")) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("committed", value)).get();
        if (value.equals("aborted")) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
        }
      }
    }
    try (var member = clients.member(Map.of())) {
      assertThat(values(handle(member, 2, _ -> ACCEPT))).containsExactly("first/1", "second/1");
    }
  }

  @Test
  void aKeyStaysInOrderThroughDelayAndBackOff() throws Exception {
    ShareClients clients =
        queue(
            "ordered",
            Map.of(
                "share.delivery.order",
                "key",
                "share.retry.backoff.ms",
                "200",
                "share.delivery.delay.ms",
                "200"));
    send(clients, List.of("a1", "b1", "a2", "b2"));
    try (var member = clients.member(Map.of())) {
      List<String> seen =
          values(
              handle(
                  member,
                  6,
                  it ->
                      it.value().equals("a1") && it.deliveryCount().orElseThrow() < 3
                          ? RELEASE
                          : ACCEPT));
      assertThat(seen)
          .filteredOn(it -> it.startsWith("a"))
          .containsExactly("a1/1", "a1/2", "a1/3", "a2/1");
      assertThat(seen).filteredOn(it -> it.startsWith("b")).containsExactly("b1/1", "b2/1");
    }
  }

  @Test
  void aDeadLetterWaitsForItsTopicAndKeepsItsHeaders() throws Exception {
    ShareClients clients =
        queue(
            "poison",
            Map.of(
                "errors.deadletterqueue.topic.name",
                "dlq.poison",
                "errors.deadletterqueue.copy.record.enable",
                "true"));
    send(clients, List.of("bad"));
    try (var member = clients.member(Map.of())) {
      handle(member, 1, _ -> REJECT);
    }
    Eventually.holds(
        () ->
            metrics().contains("\nbarnabas_sharegroupmetrics_deadletterblockedpartitioncount 1\n"),
        ShareConsumerTest::metrics);
    assertThat(lag("poison")).isEqualTo(1);

    admin
        .createTopics(
            List.of(
                new NewTopic("dlq.poison", 1, (short) 1)
                    .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
        .all()
        .get();
    ShareClients dead = new ShareClients(clients.bootstrapServers(), "dlq.poison");
    dead.configure(admin, Map.of());
    try (var member = dead.member(Map.of())) {
      var letter = handle(member, 1, _ -> ACCEPT).getFirst();
      assertThat(letter.key() + " " + letter.value()).isEqualTo("b bad");
      assertThat(letter.headers())
          .map(it -> it.key() + "=" + new String(it.value(), UTF_8))
          .containsExactly(
              "trace=bad",
              "__dlq.errors.topic=poison",
              "__dlq.errors.partition=0",
              "__dlq.errors.offset=0",
              "__dlq.errors.group=poison",
              "__dlq.errors.delivery.count=1",
              "__dlq.errors.message=Offset rejected by client.");
    }
    Eventually.holds(
        () -> metrics().contains("deadletterblockedpartitioncount 0\n"),
        ShareConsumerTest::metrics);
  }

  @Test
  void aGroupGoesOnFromTheOffsetThatItWasResetTo() throws Exception {
    ShareClients clients = queue("reset", Map.of());
    send(clients, List.of("a", "b"));
    try (var member = clients.member(Map.of())) {
      handle(member, 2, _ -> ACCEPT);
    }
    admin.alterShareGroupOffsets("reset", Map.of(new TopicPartition("reset", 0), 1L)).all().get();
    try (var member = clients.member(Map.of())) {
      assertThat(values(handle(member, 1, _ -> ACCEPT))).containsExactly("b/1");
    }
  }

  @Test
  void whatIsFetchedCountsForTheConsumersQuota() throws Exception {
    ShareClients clients = queue("quota", Map.of());
    var entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "limited"));
    admin
        .alterClientQuotas(
            List.of(
                new ClientQuotaAlteration(
                    entity, List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1_000.0)))))
        .all()
        .get();
    send(clients, numbers(1_000));
    try (var member = clients.member(Map.of("client.id", "limited", "max.poll.records", 1_000))) {
      Eventually.holds(() -> !member.poll(Duration.ofMillis(100)).isEmpty(), () -> "nothing");
      assertThat(member.metrics().values())
          .anyMatch(
              it ->
                  it.metricName().name().equals("fetch-throttle-time-max")
                      && (Double) it.metricValue() > 0);
      member.close(Duration.ZERO);
    }
  }
}
