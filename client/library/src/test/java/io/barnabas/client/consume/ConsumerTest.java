package io.barnabas.client.consume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.FakeBroker;
import io.barnabas.client.FakeTopic;
import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsumerTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private FakeBroker broker;
  private FakeTopic topic;
  private Cluster cluster;

  @BeforeEach
  void start() throws IOException {
    broker = new FakeBroker();
    topic = new FakeTopic(broker, "t", 2);
    cluster = broker.cluster();
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
    broker.close();
  }

  private Consumer<String, String> consumer(StartPosition start, Map<String, String> properties) {
    Consumer<String, String> consumer = open(properties);
    consumer.assign(Map.of(PARTITION, start));
    return consumer;
  }

  private Consumer<String, String> open(Map<String, String> properties) {
    return Consumer.open(
        cluster, new ClientProperties(properties), Deserializer.string(), Deserializer.string());
  }

  private static List<String> poll(Consumer<String, String> consumer) {
    return consumer.poll(PATIENCE).stream().map(ConsumerRecord::value).toList();
  }

  private static RecordBatchBuilder batch(long baseOffset, String... values) {
    RecordBatchBuilder builder = new RecordBatchBuilder().baseOffset(baseOffset);
    for (String value : values) {
      builder.add(0, null, ByteBuffer.wrap(value.getBytes(UTF_8)));
    }
    return builder;
  }

  @Test
  void reading_goes_on_where_the_last_batch_ended() {
    topic.append(0, batch(0, "a", "b").build());
    Consumer<String, String> consumer = consumer(new StartPosition.Earliest(), Map.of());
    assertThat(poll(consumer)).containsExactly("a", "b");
    topic.append(0, batch(2, "c").build());
    assertThat(poll(consumer)).containsExactly("c");
    assertThat(consumer.position(PARTITION)).isEqualTo(3);
  }

  @Test
  void from_the_end_only_later_records_are_read() {
    topic.append(0, batch(0, "a").build());
    Consumer<String, String> consumer = consumer(new StartPosition.Latest(), Map.of());
    topic.append(0, batch(1, "b").build());
    assertThat(poll(consumer)).containsExactly("b");
  }

  @Test
  void an_offset_in_the_middle_of_a_batch_skips_what_is_before_it() {
    topic.append(0, batch(0, "a", "b", "c").build());
    assertThat(poll(consumer(new StartPosition.AtOffset(1), Map.of()))).containsExactly("b", "c");
  }

  @Test
  void a_time_later_than_all_records_begins_at_the_end() {
    topic.append(0, batch(0, "a").build());
    assertThat(consumer(new StartPosition.AtTime(99), Map.of()).position(PARTITION)).isEqualTo(1);
  }

  @Test
  void all_partitions_are_read() {
    topic.append(0, batch(0, "a").build());
    topic.append(1, batch(0, "b").build());
    Consumer<String, String> consumer = open(Map.of("auto.offset.reset", "earliest"));
    consumer.assign(consumer.partitionsOf("t"));
    assertThat(poll(consumer)).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void a_leader_that_moved_is_looked_up_again() {
    topic.append(0, batch(0, "a").build());
    topic.failFetch(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    assertThat(poll(consumer(new StartPosition.Earliest(), Map.of()))).containsExactly("a");
    assertThat(broker.received(FetchRequest.class)).hasSizeGreaterThan(1);
  }

  @Test
  void an_offset_that_is_not_there_is_reset_as_configured() {
    topic.append(0, batch(0, "a", "b").build());
    Consumer<String, String> consumer =
        consumer(new StartPosition.AtOffset(99), Map.of("auto.offset.reset", "earliest"));
    topic.failFetch(ErrorCode.OFFSET_OUT_OF_RANGE);
    assertThat(poll(consumer)).containsExactly("a", "b");
  }

  @Test
  void without_a_reset_policy_an_offset_that_is_not_there_is_an_error() {
    Consumer<String, String> consumer =
        consumer(new StartPosition.AtOffset(99), Map.of("auto.offset.reset", "none"));
    topic.failFetch(ErrorCode.OFFSET_OUT_OF_RANGE);
    assertThatThrownBy(() -> poll(consumer))
        .hasMessage("t-0 has no offset 99, and auto.offset.reset is none");
  }

  @Test
  void a_damaged_batch_is_an_error_after_those_before_it_were_read() {
    topic.append(0, batch(0, "a").build());
    ByteBuffer damaged = batch(1, "b").build();
    damaged.put(damaged.limit() - 2, (byte) 'x');
    topic.append(0, damaged);
    Consumer<String, String> consumer = consumer(new StartPosition.Earliest(), Map.of());
    assertThat(poll(consumer)).containsExactly("a");
    assertThatThrownBy(() -> poll(consumer))
        .isInstanceOf(ClientException.class)
        .hasMessageStartingWith("t-0 is corrupt near offset 1: the checksum");
  }

  @Test
  void read_committed_leaves_out_what_was_aborted_and_nothing_else() {
    appendTwoTransactionsOfWhichTheFirstAborts();
    Consumer<String, String> consumer =
        consumer(new StartPosition.Earliest(), Map.of("isolation.level", "read_committed"));
    assertThat(poll(consumer)).containsExactly("committed");
    assertThat(consumer.poll(Duration.ofMillis(200))).isEmpty();
    assertThat(consumer.position(PARTITION)).isEqualTo(4);
  }

  @Test
  void read_uncommitted_gives_all_records_but_no_markers() {
    appendTwoTransactionsOfWhichTheFirstAborts();
    assertThat(poll(consumer(new StartPosition.Earliest(), Map.of())))
        .containsExactly("aborted", "committed");
  }

  private void appendTwoTransactionsOfWhichTheFirstAborts() {
    topic.append(0, batch(0, "aborted").producer(9, (short) 0, 0).transactional().build());
    topic.append(0, marker(1, false));
    topic.append(0, batch(2, "committed").producer(9, (short) 0, 1).transactional().build());
    topic.append(0, marker(3, true));
    topic.withAborted(new AbortedTransaction().producerId(9).firstOffset(0));
  }

  private static ByteBuffer marker(long offset, boolean committed) {
    ByteBuffer batch = new EndTransactionMarker(committed, 0).toBatch(9, (short) 0, 0);
    RecordBatch.at(batch, 0).assignOffset(offset);
    return batch;
  }

  @Test
  void a_topic_that_is_not_there_is_named() {
    Consumer<String, String> consumer = open(Map.of());
    broker.on(
        ApiKey.METADATA,
        _ -> {
          var metadata = topic.metadata();
          metadata.topics().getFirst().errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
          return metadata;
        });
    assertThatThrownBy(() -> consumer.partitionsOf("t"))
        .hasMessage("there is no topic 't'; check its name, or create it");
  }
}
