package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests read-ahead on one remote segment of three objects, in which each record fills a block. */
@Tag("slow")
class RemoteReadAheadTest {
  private static final int RECORDS = 40;

  /** Uses many shards, because a busy shard borrows read-ahead memory from idle shards. */
  private final TieredTopic tiered = new TieredTopic("num.worker.threads=15");

  private final ReplicatedTopic topic = tiered.topic;

  @BeforeEach
  void offload() {
    tiered.set("segment.index.bytes=12000", "segment.bytes=99000000");
    topic.paddingBytes = 530_000;
    tiered.fill(RECORDS).set("local.retention.ms=1");
    topic.pass(5);
    assertThat(tiered.localStart(1)).isEqualTo(RECORDS);
  }

  @Test
  void objectsAreAsLargeAsWithOneShard() {
    assertThat(tiered.keys(".log")).hasSize(3);
  }

  @Test
  void aSequentialReaderGetsSeveralBlocksWithOneRequest() {
    long before = tiered.bucket.requests();
    assertThat(topic.read(1).equals(topic.acknowledged)).isTrue();
    assertThat(tiered.bucket.requests() - before).isLessThanOrEqualTo(RECORDS / 2);
  }

  @Test
  void aCorruptBlockDoesNotFailTheOthersOfItsRange() {
    tiered.bucket.corrupt(tiered.keys(".log").getLast());
    int corrupt = topic.read(1).size();
    assertThat(topic.fetch(1, corrupt).errorCode()).isEqualTo(ErrorCode.CORRUPT_MESSAGE.code());
    assertThat(corrupt + topic.read(1, corrupt + 1).size()).isEqualTo(RECORDS - 1);
  }

  @Test
  void nothingIsReadAheadThatWouldLeaveTheCacheBeforeItsReaderComes() {
    List<String> keys = new ArrayList<>();
    tiered.bucket.observe((_, key) -> keys.add(key));
    for (int offset = 0; offset < 4; offset++) {
      assertThat(topic.fetch(1, offset).records().sizeBytes()).isPositive();
      topic.pass(32);
    }
    assertThat(keys.stream().filter(it -> it.endsWith(".log")).count()).isEqualTo(4);
  }
}
