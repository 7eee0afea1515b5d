package io.barnabas.client.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.FakeBroker;
import io.barnabas.client.FakeCoordinator;
import io.barnabas.client.FakeTopic;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.LeaveGroupRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class GroupReadingTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private FakeBroker broker;
  private FakeTopic topic;
  private FakeCoordinator coordinator;
  private Cluster cluster;

  @BeforeEach
  void start() throws IOException {
    broker = new FakeBroker();
    topic = new FakeTopic(broker, "t", 1);
    coordinator = new FakeCoordinator(broker);
    new FakeGroup(broker).failJoin();
    cluster = broker.cluster();
    topic.append(0, batch(0, "a", "b", "c"));
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
    broker.close();
  }

  private static ByteBuffer batch(long baseOffset, String... values) {
    RecordBatchBuilder builder = new RecordBatchBuilder().baseOffset(baseOffset);
    for (String value : values) {
      builder.add(0, null, ByteBuffer.wrap(value.getBytes(UTF_8)));
    }
    return builder.build();
  }

  private Consumer<String, String> consumer(Map<String, String> more) {
    Map<String, String> properties = new HashMap<>(more);
    properties.put("group.id", "g");
    Consumer<String, String> consumer =
        Consumer.open(
            cluster,
            new ClientProperties(properties),
            Deserializer.string(),
            Deserializer.string());
    consumer.subscribe(Set.of("t"));
    return consumer;
  }

  private static List<String> poll(Consumer<String, String> consumer) {
    return consumer.poll(PATIENCE).stream().map(ConsumerRecord::value).toList();
  }

  @Test
  void reading_goes_on_where_the_group_has_stopped() {
    coordinator.committed().put(PARTITION, 1L);
    try (Consumer<String, String> consumer = consumer(Map.of())) {
      assertThat(poll(consumer)).containsExactly("b", "c");
      assertThat(consumer.assignment()).containsExactly(PARTITION);
    }
  }

  @Test
  void without_an_offset_reading_begins_as_configured() {
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "earliest"))) {
      assertThat(poll(consumer)).containsExactly("a", "b", "c");
    }
    coordinator.committed().clear();
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "latest"))) {
      assertThat(consumer.poll(Duration.ofMillis(1))).isEmpty();
    }
    coordinator.committed().clear();
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "none"))) {
      assertThatThrownBy(() -> poll(consumer))
          .isInstanceOf(ClientException.class)
          .hasMessage("t-0 has no committed offset, and auto.offset.reset is none");
    }
  }

  @Test
  void closing_commits_what_was_read_and_leaves() {
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "earliest"))) {
      assertThat(poll(consumer)).hasSize(3);
    }
    assertThat(coordinator.committed()).containsExactly(Map.entry(PARTITION, 3L));
    assertThat(broker.received(LeaveGroupRequest.class)).hasSize(1);
    OffsetCommitRequest commit = broker.received(OffsetCommitRequest.class).getLast();
    assertThat(commit.memberId()).isEqualTo(FakeGroup.MEMBER_ID);
    assertThat(commit.generationIdOrMemberEpoch()).isEqualTo(1);
  }

  @Test
  void what_was_given_but_not_dealt_with_is_not_committed() {
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "earliest"))) {
      assertThat(poll(consumer)).hasSize(3);
      consumer.seek(PARTITION, 1);
    }
    assertThat(coordinator.committed()).containsExactly(Map.entry(PARTITION, 1L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"for", "forEach", "stream"})
  void closing_does_not_commit_the_rest_of_a_loop_that_threw(String loop) {
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "earliest"))) {
      var records = consumer.poll(PATIENCE);
      assertThatThrownBy(
              () -> {
                switch (loop) {
                  case "forEach" -> records.forEach(it -> handle(it.value()));
                  case "stream" -> records.stream().map(it -> it.value()).forEach(it -> handle(it));
                  default -> {
                    for (var record : records) {
                      assertThat(records.toString()).contains(record.toString());
                      handle(record.value());
                    }
                  }
                }
              })
          .hasMessage("b");
    }
    assertThat(coordinator.committed()).containsExactly(Map.entry(PARTITION, 1L));
  }

  private static void handle(String value) {
    if (value.equals("b")) {
      throw new IllegalStateException(value);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_commit_or_seek_after_an_unfinished_loop_stands(boolean seeks) {
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "earliest"))) {
      assertThat(consumer.poll(PATIENCE).stream().findFirst()).isPresent();
      if (seeks) {
        consumer.seek(PARTITION, 3);
      } else {
        consumer.commit();
      }
    }
    assertThat(coordinator.committed()).containsExactly(Map.entry(PARTITION, 3L));
  }

  @Test
  void a_new_group_of_an_application_reads_the_records_that_wait() {
    try (Barnabas barnabas = Barnabas.connect(broker.address());
        var consumer = barnabas.consumer("g", Deserializer.string(), Deserializer.string())) {
      consumer.subscribe(Set.of("t"));
      assertThat(poll(consumer)).containsExactly("a", "b", "c");
    }
  }

  @Test
  void without_auto_commit_only_an_explicit_commit_counts() {
    Map<String, String> manual =
        Map.of("auto.offset.reset", "earliest", "enable.auto.commit", "false");
    try (Consumer<String, String> consumer = consumer(manual)) {
      assertThat(poll(consumer)).hasSize(3);
    }
    assertThat(coordinator.committed()).isEmpty();
    try (Consumer<String, String> consumer = consumer(manual)) {
      assertThat(poll(consumer)).hasSize(3);
      consumer.commit();
      assertThat(coordinator.committed()).containsExactly(Map.entry(PARTITION, 3L));
    }
  }

  @Test
  void what_was_read_before_a_poll_is_committed_in_it_when_it_is_time() {
    Map<String, String> often =
        Map.of("auto.offset.reset", "earliest", "auto.commit.interval.ms", "0");
    try (Consumer<String, String> consumer = consumer(often)) {
      assertThat(poll(consumer)).hasSize(3);
      topic.append(0, batch(3, "d"));
      assertThat(poll(consumer)).hasSize(1);
      consumer.commit();
      assertThat(broker.received(OffsetCommitRequest.class)).hasSize(2);
    }
  }

  @Test
  void an_explicit_commit_tells_of_its_failure_and_an_automatic_one_does_not() {
    try (Consumer<String, String> consumer = consumer(Map.of("auto.offset.reset", "earliest"))) {
      assertThat(poll(consumer)).hasSize(3);
      coordinator.failCommit(ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.UNKNOWN_MEMBER_ID);
      assertThatThrownBy(consumer::commit).isInstanceOf(ServerErrorException.class);
    }
    assertThat(coordinator.committed()).isEmpty();
  }

  @Test
  void a_group_needs_an_id() {
    Consumer<String, String> alone =
        Consumer.open(
            cluster, new ClientProperties(Map.of()), Deserializer.string(), Deserializer.string());
    assertThatThrownBy(() -> alone.subscribe(Set.of("t")))
        .hasMessageStartingWith("group.id is missing");
  }
}
