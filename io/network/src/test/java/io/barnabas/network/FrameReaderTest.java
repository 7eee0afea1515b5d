package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.real.SystemClock;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FrameReaderTest {
  private static final int MAX_FRAME_BYTES = 1 << 20;

  private final RequestMemory process = new RequestMemory(1 << 30);
  private final ConnectionMemory account = new ConnectionMemory(new ShardMemory(process, 1));
  private final HeapFrames heap = new HeapFrames(ResourceBudget.DEFAULT, new SystemClock());
  private final FrameReader reader = new FrameReader(account, heap, MAX_FRAME_BYTES);
  private final List<FrameMemory> lent = new ArrayList<>();
  private final List<byte[]> received = new ArrayList<>();

  @Property(tries = 50)
  void framesComeOutAsTheyWentInHoweverTheyAreCut(long seed, Draw draw)
      throws InvalidFrameException {
    int frames = draw.intIn(1, 30);
    int maxRead = draw.intIn(200, 50_000);
    received.clear();
    lent.clear();
    Random random = new Random(seed);
    List<byte[]> sent = randomFrames(random, frames);
    ByteBuffer wire = onTheWire(sent);
    while (wire.hasRemaining()) {
      arrive(wire, 1 + random.nextInt(maxRead));
    }
    assertThat(received).hasSameSizeAs(sent);
    for (int i = 0; i < frames; i++) {
      assertThat(received.get(i)).isEqualTo(sent.get(i));
    }
    lent.forEach(FrameMemory::release);
    assertThat(process.usedBytes()).isZero();
  }

  private static List<byte[]> randomFrames(Random random, int count) {
    List<byte[]> frames = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] frame = new byte[random.nextInt(1 << random.nextInt(1, 17))];
      random.nextBytes(frame);
      frames.add(frame);
    }
    return frames;
  }

  private static ByteBuffer onTheWire(List<byte[]> frames) {
    ByteBuffer wire = ByteBuffer.allocate(frames.stream().mapToInt(f -> 4 + f.length).sum());
    frames.forEach(frame -> wire.putInt(frame.length).put(frame));
    return wire.flip();
  }

  /** One read of the socket, which brings at most so many bytes. */
  private void arrive(ByteBuffer wire, int atMost) throws InvalidFrameException {
    ByteBuf target = reader.target(PooledByteBufAllocator.DEFAULT);
    int attempted = target.writableBytes();
    assertThat(attempted).isPositive();
    int length = Math.min(Math.min(atMost, attempted), wire.remaining());
    target.writeBytes(wire.slice(wire.position(), length));
    wire.position(wire.position() + length);
    target.release();
    reader.readSize().record(attempted, length);
    takeFrames();
  }

  private void takeFrames() throws InvalidFrameException {
    FrameReader.Frame frame = reader.nextFrame();
    while (frame != null) {
      byte[] copy = new byte[frame.bytes().remaining()];
      frame.bytes().duplicate().get(copy);
      received.add(copy);
      lent.add(frame.memory());
      frame = reader.nextFrame();
    }
    reader.releaseUnused();
  }

  @Test
  void memoryGrowsWithWhatArrivesAndNotWithWhatIsClaimed() throws InvalidFrameException {
    int claimed = MAX_FRAME_BYTES;
    ByteBuffer wire = ByteBuffer.allocate(4 + claimed).putInt(0, claimed);
    int arrived = 0;
    while (wire.hasRemaining()) {
      arrive(wire, 1000);
      arrived += 1000;
      assertThat(account.heldBytes()).isLessThanOrEqualTo(4L * arrived + ReadSize.MAX_BYTES);
    }
    assertThat(received).hasSize(1);
    lent.forEach(FrameMemory::release);
  }

  @Test
  void aFrameLikeTheLastGetsItsMemoryInOneStep() throws InvalidFrameException {
    int sizeBytes = 1_000_000;
    for (int frame = 0; frame < 2; frame++) {
      Set<Long> steps = new HashSet<>();
      ByteBuffer wire = onTheWire(List.of(new byte[sizeBytes]));
      while (wire.hasRemaining()) {
        arrive(wire, ReadSize.MAX_BYTES);
        steps.add(account.heldBytes());
      }
      lent.removeFirst().release();

      assertThat(steps.size() <= 2).isEqualTo(frame > 0);
    }
  }

  @Test
  void anAnsweredRequestsMemoryComesBackWhileItsNeighbourIsOpen() throws InvalidFrameException {
    ByteBuffer wire = onTheWire(List.of(new byte[3000], new byte[100_000]));
    while (wire.hasRemaining()) {
      arrive(wire, 4096);
    }
    long both = account.heldBytes();
    lent.removeFirst().release();
    assertThat(account.heldBytes()).isLessThan(both);
    lent.removeFirst().release();
    assertThat(account.heldBytes()).isZero();
  }

  @Test
  void lengthsOutOfRangeAreRefusedWithTheClaimAndTheLimit() {
    for (int length : new int[] {-1, Integer.MIN_VALUE, MAX_FRAME_BYTES + 1, Integer.MAX_VALUE}) {
      FrameReader fresh = new FrameReader(account, heap, MAX_FRAME_BYTES);
      ByteBuf target = fresh.target(PooledByteBufAllocator.DEFAULT);
      target.writeInt(length).release();
      assertThatThrownBy(fresh::nextFrame)
          .isInstanceOf(InvalidFrameException.class)
          .hasMessageContaining(Integer.toString(length))
          .hasMessageContaining(Integer.toString(MAX_FRAME_BYTES));
      fresh.discard();
    }
    assertThat(process.usedBytes()).isZero();
  }
}
