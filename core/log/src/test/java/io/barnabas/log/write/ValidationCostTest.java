package io.barnabas.log.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.LogConfig;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Prints the CPU time to validate one produced batch, for Barnabas and for Kafka. */
@Tag("long")
class ValidationCostTest {
  private static final int BATCHES = 2000;

  @ParameterizedTest
  @EnumSource(CompressionType.class)
  void ofABatchOf150RecordsOf100Bytes(CompressionType codec) {
    Random random = new Random(1);
    RecordBatchBuilder builder = new RecordBatchBuilder(codec, codec.defaultLevel());
    for (int i = 0; i < 150; i++) {
      builder.add(
          1000 + i,
          null,
          UTF_8.encode(
              "%-100s"
                  .formatted(
                      "{id: " + random.nextLong() + ", price: " + random.nextDouble() + "}")));
    }
    ByteBuffer heap = builder.build();
    ByteBuffer frame = ByteBuffer.allocateDirect(heap.limit()).put(heap.duplicate()).flip();
    System.out.printf(
        "%s: header %.1f us, records too %.1f us, Kafka %.1f us%n",
        codec,
        cpuMicros(heap, () -> BatchChecker.checkProduced(frame, 1 << 20).bytes()),
        cpuMicros(
            heap, () -> new AppendCheck(LogConfig.DEFAULT, 1000, Integer.MAX_VALUE).check(frame)),
        cpuMicros(heap, () -> KafkaValidation.storeInPlace(heap.duplicate(), LogConfig.DEFAULT)));
  }

  /** The best of several rounds; the first ones warm the compiler up. */
  private static double cpuMicros(ByteBuffer sent, Supplier<ByteBuffer> check) {
    long bestNs = Long.MAX_VALUE;
    for (int round = 0; round < 12; round++) {
      long startNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      long bytes = 0;
      for (int i = 0; i < BATCHES; i++) {
        bytes += check.get().remaining();
      }
      bestNs =
          Math.min(bestNs, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNs);
      assertThat(bytes).isEqualTo((long) BATCHES * sent.limit());
    }
    return bestNs / 1000.0 / BATCHES;
  }
}
