package io.barnabas.network;

import io.barnabas.environment.Exchange.Shortage;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A frame that is copied to the heap as it arrives. Of a frame that the heap can't hold either,
 * only a {@link ProduceOutline} is kept. Confined to one shard.
 */
final class LargeFrame {
  static final int OUTLINE_BYTES = 2 * ProduceOutline.MAX_BYTES;

  private final int lengthBytes;
  private final ByteBuffer kept;
  private final @Nullable ProduceOutline outline;
  private int arrivedBytes;

  /** Gives the heap back. It must not refer to this frame, whose bytes are garbage from then on. */
  final Runnable giveBack;

  /** Why the frame is not kept whole; null if it is. */
  final @Nullable Shortage shortage;

  final long beganNs;

  LargeFrame(int lengthBytes, @Nullable Shortage shortage, long beganNs, Runnable giveBack) {
    this.beganNs = beganNs;
    this.lengthBytes = lengthBytes;
    this.shortage = shortage;
    this.giveBack = giveBack;
    kept = ByteBuffer.allocate(shortage == null ? lengthBytes : ProduceOutline.MAX_BYTES);
    outline = shortage == null ? null : new ProduceOutline(kept);
  }

  int arrivedBytes() {
    return arrivedBytes;
  }

  int missingBytes() {
    return lengthBytes - arrivedBytes;
  }

  void add(ByteBuffer piece) {
    arrivedBytes += piece.remaining();
    if (outline == null) {
      kept.put(piece);
    } else {
      outline.add(piece);
    }
  }

  /** Returns null until all bytes have arrived. */
  @Nullable ByteBuffer frame() throws InvalidFrameException {
    if (shortage != null && outline != null && outline.hasFailed()) {
      throw new InvalidFrameException("its request of " + shortage.reason());
    }
    return missingBytes() > 0 ? null : kept.flip();
  }
}
