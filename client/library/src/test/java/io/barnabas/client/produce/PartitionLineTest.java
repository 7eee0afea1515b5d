package io.barnabas.client.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.TopicPartition;
import io.barnabas.record.RecordBatchBuilder;
import org.junit.jupiter.api.Test;

class PartitionLineTest {
  @Test
  void a_batch_without_an_answer_stays_among_the_five_that_leaders_recognize() {
    PartitionQueue queue = new PartitionQueue(new TopicPartition("t", 0));
    for (int i = 0; i < 10; i++) {
      queue.add(new Batch(queue.partition(), new RecordBatchBuilder().add(0, null, null), 1, 1, 0));
    }
    PartitionLine line = new PartitionLine(queue);
    line.identify(new ProducerIdentity(1, (short) 0));
    line.acknowledge(line.next());
    PartitionLine.Outstanding hanging = line.next();
    for (int i = 0; i < 4; i++) {
      assertThat(line.maySend(0)).isTrue();
      line.acknowledge(line.next());
    }
    assertThat(line.maySend(0)).isFalse();
    line.repeat(hanging);
    assertThat(line.maySend(0)).isTrue();
    assertThat(line.next()).isSameAs(hanging);
    assertThat(line.maySend(0)).isFalse();
    line.acknowledge(hanging);
    assertThat(line.maySend(0)).isTrue();
  }
}
