package io.barnabas.client.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.junit.jupiter.api.Test;

class ClientAssignmentTest {
  private static Set<TopicPartition> partitions(Draw draw) {
    return draw.set(60, () -> new TopicPartition(draw.oneOf("a", "b", "ü"), draw.intIn(0, 9)));
  }

  @Property(tries = 50)
  void the_official_client_reads_what_is_written(Draw draw) {
    Set<TopicPartition> partitions = partitions(draw);
    Assignment read = ConsumerProtocol.deserializeAssignment(ClientAssignment.write(partitions));
    assertThat(read.partitions())
        .map(each -> new TopicPartition(each.topic(), each.partition()))
        .containsExactlyInAnyOrderElementsOf(partitions);
  }

  @Property(tries = 50)
  void what_the_official_client_writes_is_read(Draw draw) {
    Set<TopicPartition> partitions = partitions(draw);
    ByteBuffer bytes =
        ConsumerProtocol.serializeAssignment(
            new Assignment(
                partitions.stream()
                    .map(
                        each ->
                            new org.apache.kafka.common.TopicPartition(
                                each.topic(), each.partition()))
                    .toList()));
    assertThat(ClientAssignment.read(bytes)).containsExactlyInAnyOrderElementsOf(partitions);
  }

  @Test
  void a_newer_version_is_read_as_the_newest_known() {
    ByteBuffer bytes = ClientAssignment.write(List.of(new TopicPartition("t", 3)));
    bytes.putShort(0, (short) 99);
    assertThat(ClientAssignment.read(bytes)).containsExactly(new TopicPartition("t", 3));
  }

  @Test
  void no_bytes_are_no_partitions_and_noise_is_an_error() {
    assertThat(ClientAssignment.read(ByteBuffer.allocate(0))).isEmpty();
    assertThatThrownBy(() -> ClientAssignment.read(ByteBuffer.wrap(new byte[] {0, 0, 9, 9, 9, 9})))
        .isInstanceOf(ClientException.class)
        .hasMessageContaining("can't be read");
  }
}
