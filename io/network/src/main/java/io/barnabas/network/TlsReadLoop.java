package io.barnabas.network;

import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;

/**
 * Sizes the reads of encrypted bytes, keeping them small while request memory is exhausted.
 * Confined to one shard.
 */
final class TlsReadLoop extends DefaultMaxMessagesRecvByteBufAllocator {
  private static final int MIN_BYTES = 2 * 1024;

  private final FrameReader reader;
  private final ReadSize size = new ReadSize();

  TlsReadLoop(FrameReader reader) {
    super(ReadLoop.MAX_READS);
    this.reader = reader;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new MaxMessageHandle() {
      @Override
      public int guess() {
        return reader.isMemoryExhausted() ? MIN_BYTES : Math.max(MIN_BYTES, size.bytes());
      }

      @Override
      public void lastBytesRead(int bytes) {
        if (bytes > 0) {
          size.record(attemptedBytesRead(), bytes);
        }
        super.lastBytesRead(bytes);
      }
    };
  }
}
