package io.barnabas.record;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdCompressCtx;
import com.sun.management.ThreadMXBean;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.record.codec.CodecPool;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pooled buffers and contexts save memory, and change no outcome. */
@SuppressWarnings("ByteBufferBackingArray") // pooled buffers begin where their arrays do
class CodecReuseTest {
  private static final int BOUND = 64 << 20;

  private static byte[] text(long seed, int size, int letters) {
    Random random = new Random(seed);
    byte[] text = new byte[size];
    for (int i = 0; i < size; i++) {
      text[i] = (byte) random.nextInt(letters);
    }
    return text;
  }

  private static ByteBuffer compress(CompressionType type, int level, byte[] plain) {
    GrowingBuffer out = new GrowingBuffer(0, BOUND);
    type.compress(ByteBuffer.wrap(plain), level, out);
    return out.written();
  }

  private static RecordBatch kafkasBatch(CompressionType type, byte[] value) {
    SimpleRecord[] records = new SimpleRecord[5];
    Arrays.fill(records, new SimpleRecord(1, value));
    return RecordBatch.at(MemoryRecords.withRecords(Peer.compression(type), records).buffer(), 0);
  }

  /** Decompresses with our codec. Returns null if the data is rejected. */
  private static ByteBuffer ours(CompressionType type, ByteBuffer packed) {
    try {
      return type.decompress(packed, BOUND);
    } catch (InvalidBatchException e) {
      return null;
    }
  }

  private static ByteBuffer kafkas(CompressionType type, ByteBuffer packed) {
    try (InputStream in =
        Peer.compression(type)
            .wrapForInput(packed.duplicate(), (byte) 2, BufferSupplier.NO_CACHING)) {
      return ByteBuffer.wrap(in.readAllBytes());
    } catch (IOException | KafkaException e) {
      return null;
    }
  }

  private static void soilBuffers(int value) {
    for (ByteBuffer buffer : Stream.generate(CodecPool.BUFFERS::acquire).limit(3).toList()) {
      Arrays.fill(buffer.array(), 0, 16 << 10, (byte) value);
      CodecPool.BUFFERS.release(buffer);
    }
  }

  private static ByteBuffer mutated(Draw draw, CompressionType type) {
    byte[] plain = text(draw.intIn(0, 999), draw.intIn(0, 1500), draw.oneOf(1, 4, 256));
    ByteBuffer packed =
        draw.chance(0.5)
            ? kafkasBatch(type, plain).packedRecords()
            : compress(type, type.defaultLevel(), plain);
    if (type == CompressionType.ZSTD && draw.chance(0.3)) {
      try (ZstdCompressCtx context = new ZstdCompressCtx()) {
        packed =
            ByteBuffer.wrap(
                context
                    .setChecksum(draw.chance(0.5))
                    .setContentSize(draw.chance(0.5))
                    .compress(plain));
      }
    }
    int size = packed.remaining();
    ByteBuffer twice = ByteBuffer.allocate(2 * size).put(packed.duplicate()).put(packed).flip();
    for (int left = draw.intIn(0, 2); left > 0; left--) {
      int near = draw.intIn(0, Math.min(12, size - 1));
      int index = draw.oneOf(near, size - 1 - near, draw.intIn(0, size - 1));
      twice.put(index, (byte) (twice.get(index) ^ (1 << draw.intIn(0, 7))));
    }
    return twice.limit(draw.chance(0.8) ? size : draw.intIn(1, 2 * size));
  }

  @Property(tries = 3000)
  void singleCallsAcceptWhatKafkasStreamsAccept(Draw draw) {
    CompressionType type = draw.oneOf(CompressionType.ZSTD, CompressionType.GZIP);
    ByteBuffer packed = mutated(draw, type);
    ByteBuffer plain;
    // Use Kafka's buffer size: zstd does not detect a wrong content size larger than the buffer.
    try (InputStream in = new BufferedInputStream(type.codec().decompressing(packed), 16 << 10)) {
      plain = ByteBuffer.wrap(in.readAllBytes());
    } catch (IOException e) {
      plain = null;
    }
    assertThat(plain)
        .as(() -> HexFormat.of().formatHex(packed.array(), 0, packed.limit()))
        .isEqualTo(kafkas(type, packed));
  }

  @Test
  void everyZstdWindowIsJudgedAsByKafka() {
    CompressionType zstd = CompressionType.ZSTD;
    ByteBuffer packed = kafkasBatch(zstd, text(1, 700, 4)).packedRecords();
    for (int window = 0; window < 256; window++) {
      packed.put(5, (byte) window);
      assertThat(ours(zstd, packed)).isEqualTo(kafkas(zstd, packed));
    }
  }

  @Test
  void aWrongZstdContentSizeIsJudgedAsByKafka() {
    CompressionType zstd = CompressionType.ZSTD;
    // Kafka's producer ends a frame with an empty block, after which a stream checks no size.
    ByteBuffer sound = kafkasBatch(zstd, text(1, 100, 4)).packedRecords();
    for (int size = 256; size < 65_536; size += 64) {
      ByteBuffer packed = ByteBuffer.allocate(sound.remaining() + 2).order(LITTLE_ENDIAN);
      packed.put(sound.slice(0, 6)).put(4, (byte) 0x40).putShort((short) (size - 256));
      packed.put(sound.slice(6, sound.remaining() - 6)).flip();
      assertThat(isScanned(zstd, packed)).as("%d", size).isEqualTo(kafkas(zstd, packed) != null);
    }
  }

  private static boolean isScanned(CompressionType type, ByteBuffer packed) {
    try (RecordInput in = new RecordInput(type, packed.duplicate(), BOUND)) {
      while (!in.isAtEnd()) {
        in.readByte();
      }
      return true;
    } catch (InvalidBatchException e) {
      return false;
    }
  }

  @Property(tries = 1000)
  void aCorruptBatchNeitherSeesAnEarlierOneNorHarmsTheNext(Draw draw) {
    CompressionType type = draw.oneOf(CompressionType.values());
    if (type != CompressionType.NONE) {
      assertIsolated(type, mutated(draw, type));
    }
  }

  @Test
  void anLz4MatchAtDistanceZeroShowsNoEarlierBatch() {
    for (String match : List.of("10610000", "1e610000", "1f61000070")) {
      String block = match + "c0" + "62".repeat(12);
      String frame = "04224d18604082%02x000000%s00000000".formatted(block.length() / 2, block);
      assertIsolated(CompressionType.LZ4, ByteBuffer.wrap(HexFormat.of().parseHex(frame)));
    }
  }

  private static void assertIsolated(CompressionType type, ByteBuffer packed) {
    soilBuffers(0);
    ByteBuffer fresh = ours(type, packed);
    soilBuffers('s');
    assertThat(ours(type, packed)).isEqualTo(fresh);
    byte[] next = text(1, 300, 4);
    assertThat(ours(type, compress(type, type.defaultLevel(), next)))
        .isEqualTo(ByteBuffer.wrap(next));
  }

  @Property(tries = 150)
  void kafkaReadsEachSizeAndLevelWhateverWasCompressedBefore(Draw draw) {
    CompressionType type = draw.oneOf(CompressionType.values());
    int size = draw.oneOf(1, 500, 64 << 10, 128 << 10) + draw.intIn(-1, 1);
    byte[] plain = text(size, size, draw.oneOf(1, 16, 256));
    int level = draw.intIn(1, 9);
    ByteBuffer packed = compress(type, level, plain);
    assertThat(kafkas(type, packed))
        .isEqualTo(ByteBuffer.wrap(plain))
        .isEqualTo(ours(type, packed));
    compress(type, draw.intIn(1, 9), text(2, 900, 4));
    assertThat(compress(type, level, plain)).isEqualTo(packed);
  }

  @ParameterizedTest
  @EnumSource(CompressionType.class)
  void aSmallBatchAllocatesLittle(CompressionType type) {
    RecordBatch batch = kafkasBatch(type, text(1, 100, 16));
    RecordLimits limits = new RecordLimits(false, 0, 9, BOUND, BOUND);
    assertThat(allocatedBytes(() -> BatchChecker.deep(batch, limits))).isLessThan(1500);
    assertThat(allocatedBytes(() -> ours(type, batch.packedRecords()))).isLessThan(2500);
    assertThat(
            allocatedBytes(() -> Recompression.recompress(batch, type, type.defaultLevel(), BOUND)))
        .isLessThan(4000);
  }

  private static long allocatedBytes(Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    for (int round = 0; round < 3; round++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < 200; i++) {
        work.run();
      }
      least = Math.min(least, (threads.getCurrentThreadAllocatedBytes() - before) / 200);
    }
    return least;
  }

  @Test
  void thePoolKeepsNoMoreThanItsBound() {
    List<ByteBuffer> first = Stream.generate(CodecPool.BUFFERS::acquire).limit(70).toList();
    first.forEach(CodecPool.BUFFERS::release);
    List<byte[]> arrays = first.stream().map(ByteBuffer::array).toList();
    assertThat(
            Stream.generate(CodecPool.BUFFERS::acquire)
                .limit(70)
                .map(ByteBuffer::array)
                .filter(arrays::contains)
                .count())
        .isBetween(1L, 64L);
  }

  @Test
  void nestedScannersOnManyThreadsKeepTheirOwnBytes() throws Exception {
    List<Future<?>> scans = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 100; i++) {
        int seed = 3 * i;
        scans.add(threads.submit(() -> scanNested(seed)));
      }
    }
    for (Future<?> scan : scans) {
      scan.get();
    }
  }

  @SuppressWarnings("ThreadPriorityCheck") // lets other virtual threads use the pool meanwhile
  private static void scanNested(int seed) {
    byte[] value = text(seed, 200, 16);
    RecordScanner scanner = kafkasBatch(CompressionType.ofId(1 + seed % 4), value).scan(BOUND);
    assertThat(scanner.next()).isTrue();
    Thread.yield();
    if (seed % 3 < 2) {
      scanNested(seed + 1);
    }
    assertThat(scanner.valueCopy()).isEqualTo(ByteBuffer.wrap(value));
    scanner.close();
    scanner.close();
    assertThatThrownBy(scanner::valueCopy).isInstanceOf(RuntimeException.class);
  }
}
