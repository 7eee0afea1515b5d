package io.barnabas.adapter.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.entry;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class AdaptedConsumerTest {
  private static final TopicPartition FIRST = new TopicPartition("t", 0);
  private static final Duration LONG = Duration.ofSeconds(50);
  private static final String GROUP = "group.id=g";

  @AutoClose private final StubBroker broker = new StubBroker();

  private static SimpleRecord numbered(int number) {
    return new SimpleRecord(ByteBuffer.allocate(4).putInt(number).array());
  }

  private Consumer<String, Integer> reading(ClientImplementation make, String... lines) {
    Consumer<String, Integer> consumer = make.consumer(broker, lines);
    consumer.assign(Set.of(FIRST));
    consumer.seek(FIRST, 0);
    return consumer;
  }

  private static void assertAllThrow(Class<? extends Exception> type, ThrowingCallable... calls) {
    for (int i = 0; i < calls.length; i++) {
      assertThat(catchThrowable(calls[i])).as("call %d", i).isInstanceOf(type);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRecordComesWithAllItsParts(ClientImplementation make) {
    Header[] headers = {new RecordHeader("h", new byte[] {1}), new RecordHeader("h", null)};
    broker.log.add(new SimpleRecord(1234, "key".getBytes(UTF_8), null, headers));
    try (var consumer = reading(make)) {
      ConsumerRecords<String, Integer> records = consumer.poll(LONG);
      assertThat(records.records(FIRST))
          .usingRecursiveFieldByFieldElementComparatorIgnoringFields("headers")
          .containsExactly(
              new ConsumerRecord<>(
                  "t",
                  0,
                  0,
                  1234,
                  TimestampType.CREATE_TIME,
                  3,
                  -1,
                  "key",
                  null,
                  new RecordHeaders(headers),
                  Optional.of(3)));
      assertThat(records.iterator().next().headers()).containsExactly(headers);
      assertThat(records.nextOffsets())
          .isEqualTo(Map.of(FIRST, new OffsetAndMetadata(1, Optional.of(3), "")));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRecordThatCannotBeDeserializedHidesNoOtherAndStaysUntilASeek(ClientImplementation make) {
    broker.log.addAll(List.of(numbered(10), new SimpleRecord(new byte[] {7}), numbered(30)));
    try (var consumer = reading(make)) {
      assertThat(consumer.poll(LONG)).map(ConsumerRecord::value).containsExactly(10);
      for (int attempt = 0; attempt < 2; attempt++) {
        var failure =
            catchThrowableOfType(RecordDeserializationException.class, () -> consumer.poll(LONG));
        assertThat(failure.origin()).hasToString("VALUE");
        assertThat(failure.valueBuffer()).isEqualTo(ByteBuffer.wrap(new byte[] {7}));
        assertThat(List.of(failure.offset(), consumer.position(FIRST))).containsOnly(1L);
      }
      consumer.seek(FIRST, 2);
      assertThat(consumer.poll(LONG)).map(ConsumerRecord::value).containsExactly(30);
    }
  }

  @ParameterizedTest
  @EnumSource
  void interceptorsAndMetricsFollowPollsAndCommits(ClientImplementation make) {
    Spy.CALLS.clear();
    broker.log.addAll(List.of(numbered(1), numbered(2), numbered(3)));
    String spies = "interceptor.classes=" + Spy.Broken.class.getName() + "," + Spy.class.getName();
    try (var consumer = reading(make, GROUP, spies, "client.id=me", "max.poll.records=2")) {
      assertThat(consumer.poll(LONG)).hasSize(2);
      consumer.commitSync();
      assertThat(broker.heard).containsExactly("{t-0=2}");
      assertThat(Spy.CALLS).containsExactly("consumed 2", "committed [t-0]");
      assertThat(ClientImplementation.values(consumer.metrics(), "me"))
          .contains(
              entry("records-lag-max", 1.0),
              entry("commit-total", 1.0),
              entry("assigned-partitions", 1.0));
    }
  }

  @ParameterizedTest
  @EnumSource
  void asynchronousCommitsCallBackInOrderOnTheCallersThreadBeforeASynchronousOneReturns(
      ClientImplementation make) {
    List<Object> calledBack = new CopyOnWriteArrayList<>();
    try (var consumer = reading(make, GROUP)) {
      consumer.commitSync();
      for (long offset : List.of(1L, 2L)) {
        consumer.commitAsync(
            Map.of(FIRST, new OffsetAndMetadata(offset)),
            (offsets, _) ->
                calledBack.addAll(List.of(offsets.get(FIRST).offset(), Thread.currentThread())));
      }
      consumer.commitSync(Map.of());
      assertThat(calledBack)
          .containsExactly(1L, Thread.currentThread(), 2L, Thread.currentThread());
      broker.refusals.put(ApiKeys.OFFSET_COMMIT, Errors.UNKNOWN_MEMBER_ID);
      assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
    }
  }

  @ParameterizedTest
  @EnumSource
  void badArgumentsAreRefused(ClientImplementation make) {
    try (var consumer = make.consumer(broker, GROUP, "group.protocol=consumer")) {
      assertAllThrow(
          IllegalArgumentException.class,
          () -> consumer.subscribe((List<String>) null),
          () -> consumer.subscribe(List.of(" ")),
          () -> consumer.subscribe((Pattern) null),
          () -> consumer.subscribe(Pattern.compile("")),
          () -> consumer.subscribe((SubscriptionPattern) null),
          () -> consumer.subscribe(new SubscriptionPattern("")),
          () -> consumer.assign(null),
          () -> consumer.assign(Set.of(new TopicPartition("", 0))),
          () -> consumer.seek(FIRST, -1),
          () -> consumer.seekToEnd(null),
          () -> consumer.offsetsForTimes(Map.of(FIRST, -1L)),
          () -> consumer.poll(LONG.negated()));
    }
  }

  @ParameterizedTest
  @EnumSource
  void callsNeedAnAssignmentAGroupAndAnOpenConsumer(ClientImplementation make) {
    var consumer = make.consumer(broker);
    try (consumer) {
      assertAllThrow(
          IllegalStateException.class,
          () -> consumer.poll(LONG),
          () -> consumer.seek(FIRST, 0),
          () -> consumer.position(FIRST),
          () -> consumer.pause(Set.of(FIRST)));
      assertAllThrow(
          InvalidGroupIdException.class,
          () -> consumer.subscribe(List.of("t")),
          () -> consumer.committed(Set.of(FIRST)),
          consumer::commitAsync,
          consumer::groupMetadata);
    }
    assertAllThrow(IllegalStateException.class, consumer::assignment, consumer::listTopics);
  }

  @ParameterizedTest
  @EnumSource
  void aSubscriptionExcludesAssignUntilAnEmptyOneEndsIt(ClientImplementation make) {
    try (var consumer = make.consumer(broker, GROUP)) {
      consumer.subscribe(List.of("t", "u"));
      assertThat(consumer.subscription()).containsOnly("t", "u");
      assertThatThrownBy(() -> consumer.assign(Set.of(FIRST)))
          .isInstanceOf(IllegalStateException.class);
      consumer.subscribe(List.of());
      consumer.assign(Set.of(FIRST));
      assertThat(consumer.subscription()).isEmpty();
      assertThat(consumer.assignment()).containsExactly(FIRST);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aListenerHearsOfPartitionsInPollAndCloseAndItsFailureReachesPoll(ClientImplementation make) {
    List<String> calls = new ArrayList<>();
    try (var consumer = make.consumer(broker, GROUP)) {
      consumer.subscribe(
          Pattern.compile("t|u"),
          new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
              calls.add("assigned " + partitions);
              throw new ArithmeticException();
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
              calls.add("revoked " + partitions + " of " + consumer.assignment());
            }
          });
      assertThatThrownBy(() -> consumer.poll(LONG))
          .isExactlyInstanceOf(KafkaException.class)
          .hasCauseInstanceOf(ArithmeticException.class);
      assertThat(consumer.subscription()).containsExactly("t");
      assertThat(consumer.groupMetadata().memberId()).isEqualTo("member");
    }
    assertThat(calls).containsExactly("assigned [t-0]", "revoked [t-0] of [t-0]");
  }

  @Test
  void unlikeKafkasASubscriptionReplacesAnAssignmentWhichIsCommitted() {
    try (var consumer = reading(ClientImplementation.ADAPTER, GROUP, "enable.auto.commit=true")) {
      consumer.seek(FIRST, 5);
      consumer.subscribe(List.of("u"));
      assertThat(consumer.assignment()).isEmpty();
      assertThat(broker.heard).containsExactly("{t-0=5}");
    }
  }

  @ParameterizedTest
  @EnumSource
  void anotherThreadMayOnlyWakeTheConsumerUp(ClientImplementation make) {
    AtomicReference<Throwable> refusal = new AtomicReference<>();
    try (var consumer = reading(make, GROUP)) {
      consumer.commitSync();
      Runnable intruder =
          () -> {
            refusal.set(catchThrowable(consumer::assignment));
            consumer.wakeup();
          };
      consumer.commitAsync(
          (_, _) -> CompletableFuture.runAsync(intruder, Thread::startVirtualThread).join());
      assertThatThrownBy(
              () -> {
                consumer.commitSync();
                consumer.poll(LONG);
              })
          .isInstanceOf(WakeupException.class);
      assertThat(refusal.get()).isInstanceOf(ConcurrentModificationException.class);
    }
  }
}
