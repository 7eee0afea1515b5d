package io.barnabas.quorum;

import java.nio.ByteBuffer;
import org.apache.kafka.common.memory.MemoryPool;

/**
 * Gives the Raft library small buffers, which grow. It asks for 8 MiB for each batch, and nearly
 * all are of some hundred bytes.
 */
final class SmallBuffers implements MemoryPool {
  private static final int MAX_BYTES = 65_536;

  @Override
  public ByteBuffer tryAllocate(int sizeBytes) {
    return ByteBuffer.allocate(Math.min(sizeBytes, MAX_BYTES));
  }

  @Override
  public void release(ByteBuffer buffer) {}

  @Override
  public long size() {
    return Long.MAX_VALUE;
  }

  @Override
  public long availableMemory() {
    return Long.MAX_VALUE;
  }

  @Override
  public boolean isOutOfMemory() {
    return false;
  }
}
