package io.barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker stops answering, or never stops: memory stays bounded, and nobody waits for ever. */
@Timeout(50)
@Tag("slow")
class StuckBrokerTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);
  private static final String FOR_EVER = "1000000000";

  private final CompletableFuture<Optional<Message>> end = new CompletableFuture<>();
  private final Semaphore asked = new Semaphore(0);
  private FakeBroker broker;
  private FakeTopic topic;
  private Barnabas barnabas;

  @BeforeEach
  void start() throws IOException {
    broker = new FakeBroker();
    topic = new FakeTopic(broker, "t", 1);
  }

  @AfterEach
  void stop() throws IOException {
    barnabas.close();
    end.complete(Optional.empty());
    broker.close();
  }

  private void connect(Map<String, String> settings) {
    barnabas =
        Barnabas.connect(
            new ClientProperties(
                    Map.of(
                        "bootstrap.servers",
                        broker.address(),
                        "request.timeout.ms",
                        FOR_EVER,
                        "auto.offset.reset",
                        "earliest"))
                .overriddenBy(settings));
  }

  private void hangAt(ApiKey api) {
    broker.onOrClose(
        api,
        _ -> {
          asked.release();
          return end.join();
        });
  }

  private Producer<byte[], byte[]> producer() {
    return barnabas.producer(Serializer.bytes(), Serializer.bytes());
  }

  private Consumer<byte[], byte[]> consumer(String group) {
    return barnabas.consumer(group, Deserializer.bytes(), Deserializer.bytes());
  }

  private static ProducerRecord<byte[], byte[]> record(int bytes) {
    return new ProducerRecord<>("t", new byte[bytes]);
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "0"})
  void a_producer_takes_only_so_much_that_nobody_reads(String acks) {
    hangAt(ApiKey.PRODUCE);
    connect(Map.of("acks", acks, "buffer.memory", "1000000", "max.block.ms", "300"));
    Producer<byte[], byte[]> producer = producer();
    assertThatThrownBy(() -> IntStream.range(0, 100).forEach(_ -> producer.send(record(100_000))))
        .hasMessageContaining("buffer.memory=1000000 has been full");
    producer.close(Duration.ZERO);
  }

  @Test
  void closing_tells_all_who_wait() throws InterruptedException {
    hangAt(ApiKey.PRODUCE);
    hangAt(ApiKey.FETCH);
    connect(Map.of());
    Consumer<byte[], byte[]> consumer = consumer("");
    consumer.assign(Map.of(PARTITION, new StartPosition.AtOffset(0)));
    var polled =
        CompletableFuture.supplyAsync(() -> consumer.poll(Duration.ofMillis(Long.MAX_VALUE)));
    var sent =
        CompletableFuture.runAsync(() -> barnabas.send("t", null, "v"), Thread::startVirtualThread);
    asked.acquire(2);
    barnabas.close();
    assertThatThrownBy(sent::join).hasMessageContaining("closed");
    assertThatThrownBy(polled::join).hasMessageContaining("closed");
    assertThatThrownBy(() -> barnabas.send("t", null, "late")).hasMessageContaining("closed");
  }

  @Test
  void closing_gives_a_producers_records_their_whole_delivery_timeout() {
    hangAt(ApiKey.PRODUCE);
    connect(Map.of("request.timeout.ms", "1000", "delivery.timeout.ms", "6000"));
    Sent sent = producer().send(record(1));

    barnabas.close();

    assertThatThrownBy(sent::await).hasMessageContaining("in time");
  }

  @Test
  void the_last_commit_does_not_hold_up_closing() throws InterruptedException {
    new FakeCoordinator(broker).committed().put(PARTITION, 0L);
    hangAt(ApiKey.OFFSET_COMMIT);
    topic.append(0, new RecordBatchBuilder().add(0, null, null).build());
    connect(Map.of("auto.offset.reset", "none"));
    Consumer<byte[], byte[]> consumer = consumer("g");
    consumer.assign(Set.of(PARTITION));
    assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
    consumer.close(Duration.ofMillis(50));
    asked.acquire();
  }

  @Test
  void a_consumer_is_one_answer_ahead_of_its_user_and_no_more() {
    broker.on(ApiKey.FETCH, request -> endless((FetchRequest) request));
    connect(Map.of());
    Consumer<byte[], byte[]> consumer = consumer("");
    consumer.assign(Set.of(PARTITION));
    for (int polls = 1; polls <= 10; polls++) {
      assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
      IntStream.range(0, 3).forEach(_ -> barnabas.cluster().refresh()); // time to run away
      assertThat(broker.received(FetchRequest.class)).hasSizeLessThanOrEqualTo(polls + 1);
    }
  }

  private static FetchResponse endless(FetchRequest request) {
    long offset = request.topics().getFirst().partitions().getFirst().fetchOffset();
    Outbound batch =
        Outbound.of(new RecordBatchBuilder().baseOffset(offset).add(0, null, null).build());
    return new FetchResponse()
        .responses(
            List.of(
                new FetchResponse.FetchableTopicResponse()
                    .topic("t")
                    .partitions(List.of(new FetchResponse.PartitionData().records(batch)))));
  }

  @Test
  void a_callback_that_would_wait_for_itself_is_told_so() {
    connect(Map.of());
    Producer<byte[], byte[]> producer = producer();
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    producer.send(record(1), (_, _) -> thrown.complete(catchThrowable(producer::flush)));
    assertThat(thrown.join()).hasMessageContaining("on another thread");
  }
}
