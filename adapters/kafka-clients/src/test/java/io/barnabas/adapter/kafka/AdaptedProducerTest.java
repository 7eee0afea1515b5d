package io.barnabas.adapter.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class AdaptedProducerTest {
  private static final String SPY = Spy.class.getName();
  private static final String INTERCEPTED =
      "interceptor.classes=" + Spy.Broken.class.getName() + ", " + SPY;
  private static final ProducerRecord<String, String> RECORD =
      new ProducerRecord<>("t", 1, null, "abc");

  @AutoClose private final StubBroker broker = new StubBroker();

  @BeforeEach
  void forgetCalls() {
    Spy.CALLS.clear();
  }

  private static void callBack(RecordMetadata metadata, Exception failure) {
    Spy.CALLS.add("callback " + metadata + (failure == null ? "" : " failed"));
  }

  private Producer<String, String> inTransaction(ClientImplementation make, String... lines) {
    String[] all =
        Stream.concat(Stream.of("transactional.id=id"), Stream.of(lines)).toArray(String[]::new);
    Producer<String, String> producer = make.producer(broker, all);
    producer.initTransactions();
    producer.beginTransaction();
    return producer;
  }

  @ParameterizedTest
  @EnumSource
  void interceptorsHearOfARecordBeforeItsCallbackAndABrokenOneIsPassedOver(
      ClientImplementation make) throws Exception {
    try (Producer<String, String> producer = make.producer(broker, INTERCEPTED, "client.id=me")) {
      Future<RecordMetadata> sent = producer.send(RECORD, AdaptedProducerTest::callBack);
      assertThat(sent.cancel(true)).isFalse();
      assertThat(sent.get().serializedKeySize()).isEqualTo(-1);
      assertThat(sent.get().serializedValueSize()).isEqualTo(6);
      assertThat(Spy.CALLS).containsExactly("acknowledged t-1@40", "callback t-1@40");
      assertThat(ClientImplementation.values(producer.metrics(), "me"))
          .contains(
              entry("record-send-total", 1.0),
              entry("record-error-total", 0.0),
              entry("buffer-total-bytes", 33_554_432.0));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalIsToldByCallbackAndFutureWithThePartition(ClientImplementation make) {
    broker.refusals.put(ApiKeys.PRODUCE, Errors.INVALID_TIMESTAMP);
    try (Producer<String, String> producer = make.producer(broker, INTERCEPTED)) {
      var keyed = new ProducerRecord<>("t", "key", "value");
      assertThatThrownBy(producer.send(keyed, AdaptedProducerTest::callBack)::get)
          .hasCauseInstanceOf(InvalidTimestampException.class);
      assertThat(Spy.CALLS).containsExactly("InvalidTimestampException", "callback t-1@-1 failed");
    }
  }

  @ParameterizedTest
  @EnumSource
  void anOversizedRecordAndAMissingTopicFailTheFutureAndNotTheCall(ClientImplementation make) {
    try (Producer<String, String> producer =
        make.producer(broker, "max.request.size=10", "client.id=me")) {
      assertThatThrownBy(producer.send(RECORD)::get)
          .hasCauseInstanceOf(RecordTooLargeException.class);
      assertThat(ClientImplementation.values(producer.metrics(), "me"))
          .containsEntry("record-error-total", 1.0);
    }
    try (Producer<String, String> producer = make.producer(broker, "max.block.ms=1")) {
      assertThatThrownBy(producer.send(new ProducerRecord<>("absent", "v"))::get)
          .hasCauseInstanceOf(TimeoutException.class);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aWrongTypeAndAClosedProducerThrowWithoutACallback(ClientImplementation make) {
    Producer<String, Object> producer = make.producer(broker);
    try (producer) {
      assertThatThrownBy(
              () ->
                  producer.send(new ProducerRecord<>("t", 7), AdaptedProducerTest::callBack).get())
          .isInstanceOf(SerializationException.class);
      assertThatThrownBy(() -> producer.close(Duration.ofMillis(-1)))
          .isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(
            () ->
                producer.send(new ProducerRecord<>("t", "v"), AdaptedProducerTest::callBack).get())
        .isInstanceOf(IllegalStateException.class);
    assertThat(Spy.CALLS).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aCallbackThatThrowsDoesNotFailItsRecord(ClientImplementation make) throws Exception {
    try (Producer<String, String> producer = make.producer(broker)) {
      var sent =
          producer.send(
              RECORD,
              (_, _) -> {
                throw new IllegalStateException("broken");
              });
      assertThat(sent.get().offset()).isEqualTo(40);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aPartitionerSeesTheClusterAndYieldsToARecordsOwnPartition(ClientImplementation make)
      throws Exception {
    try (Producer<String, String> producer = make.producer(broker, "partitioner.class=" + SPY)) {
      assertThat(producer.send(new ProducerRecord<>("t", "1", "v")).get().partition()).isOne();
      assertThat(producer.send(new ProducerRecord<>("t", 0, "1", "v")).get().partition()).isZero();
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("t", "3", "v")).get())
          .isInstanceOf(IllegalArgumentException.class);
      PartitionInfo partition = producer.partitionsFor("t").getFirst();
      assertThat(partition.leader().rack()).isEqualTo("east");
      assertThat(partition.replicas()).containsExactly(partition.leader(), new Node(2, "", -1));
      assertThat(partition.inSyncReplicas()).containsExactly(partition.leader());
    }
  }

  @ParameterizedTest
  @EnumSource
  void transactionalCallsOutOfOrderAreRefused(ClientImplementation make) throws Exception {
    try (var producer = inTransaction(make)) {
      assertThatThrownBy(producer::beginTransaction).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(
              () -> producer.sendOffsetsToTransaction(Map.of(), (ConsumerGroupMetadata) null))
          .isInstanceOf(IllegalArgumentException.class);
      producer.send(RECORD).get();
      producer.commitTransaction();
      assertThatThrownBy(producer::commitTransaction).isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(() -> producer.send(RECORD).get())
          .isInstanceOf(IllegalStateException.class);
      assertThat(broker.heard).containsExactly("COMMIT");
      // With a longer timeout, KafkaProducer would wait for the rejected record.
      producer.close(Duration.ZERO);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFailedSendSpoilsItsTransactionAndNoLaterOne(ClientImplementation make) throws Exception {
    try (var producer = inTransaction(make, "max.request.size=200")) {
      producer.send(RECORD).get();
      assertThatThrownBy(producer.send(new ProducerRecord<>("t", "x".repeat(200)))::get)
          .hasCauseInstanceOf(RecordTooLargeException.class);
      assertThatThrownBy(producer::commitTransaction)
          .isExactlyInstanceOf(KafkaException.class)
          .hasCauseInstanceOf(RecordTooLargeException.class);
      producer.abortTransaction();
      producer.beginTransaction();
      producer.send(RECORD).get();
      producer.commitTransaction();
      assertThat(broker.heard).containsExactly("ABORT", "COMMIT");
    }
  }

  @ParameterizedTest
  @EnumSource
  void refusedOffsetsSpoilTheTransaction(ClientImplementation make) {
    broker.refusals.put(ApiKeys.ADD_OFFSETS_TO_TXN, Errors.GROUP_AUTHORIZATION_FAILED);
    var offsets = Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(1));
    try (var producer = inTransaction(make);
        var consumer = make.consumer(broker, "group.id=g")) {
      assertThatThrownBy(() -> producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata()))
          .isInstanceOf(GroupAuthorizationException.class);
      assertThatThrownBy(producer::commitTransaction)
          .hasCauseInstanceOf(GroupAuthorizationException.class);
      producer.abortTransaction();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFencedProducerStaysFenced(ClientImplementation make) throws Exception {
    try (var producer = inTransaction(make)) {
      producer.send(RECORD).get();
      broker.refusals.put(ApiKeys.END_TXN, Errors.PRODUCER_FENCED);
      assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
      broker.refusals.clear();
      assertThatThrownBy(producer::abortTransaction).isInstanceOf(ProducerFencedException.class);
      assertThatThrownBy(producer::beginTransaction).isInstanceOf(ProducerFencedException.class);
    }
  }

  @Test
  void unlikeKafkasItMustAbortAfterAPartitionerHasThrownAndMayAbortTwice() {
    try (var producer = inTransaction(ClientImplementation.ADAPTER, "partitioner.class=" + SPY)) {
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("t", "no number", "v")).get())
          .isInstanceOf(NumberFormatException.class);
      assertThatThrownBy(producer::commitTransaction).hasMessageContaining("can only be aborted");
      producer.abortTransaction();
      producer.abortTransaction();
      assertThat(broker.heard).doesNotContain("COMMIT");
    }
  }
}
