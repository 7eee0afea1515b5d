package io.barnabas.registry.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StreamPositionTest {
  @Test
  void anIdAlongOnePartitionKeepsTheOffsetsOfTheOthers() {
    StreamPosition position = StreamPosition.parse("topic/0:17,2:4,10:8");
    assertThat(position.idsAlong(0).apply(99)).isEqualTo("topic/0:99,2:4,10:8");
    assertThat(position.idsAlong(2).apply(99)).isEqualTo("topic/0:17,2:99,10:8");
    assertThat(position.idsAlong(10).apply(99)).isEqualTo("topic/0:17,2:4,10:99");
    assertThat(StreamPosition.parse("topic/3:1").idsAlong(3).apply(2)).isEqualTo("topic/3:2");
  }
}
