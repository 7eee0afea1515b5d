package io.barnabas.network;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.frame.RequestFrame;
import java.nio.ByteBuffer;

/**
 * Copies a Produce request without its records, piece by piece. The result names the partitions
 * that get an error code; clients would answer a closed connection by sending the request again.
 */
final class ProduceOutline {
  /** Enough for some ten thousand partitions. */
  static final int MAX_BYTES = 256 << 10;

  private static final int FIRST_WITH_TRANSACTIONAL_ID = 3;
  private static final int FIRST_FLEXIBLE = 9;
  private static final int FIRST_WITH_TOPIC_IDS = 13;
  private static final int NONE = -1;

  private final ByteBuffer pending = ByteBuffer.allocate(MAX_BYTES);
  private final MessageReader in = new MessageReader(pending);
  private final ByteBuffer out;
  private int version = NONE;
  private int topicsLeft;
  private int partitionsLeft = NONE;
  private int recordBytesLeft;
  private boolean areTagsNext;
  private boolean hasFailed;

  ProduceOutline(ByteBuffer out) {
    this.out = out;
  }

  /** Whether the frame is another request, is malformed, or has too many partitions. */
  boolean hasFailed() {
    return hasFailed;
  }

  void add(ByteBuffer piece) {
    while (piece.hasRemaining() && !hasFailed) {
      int bytes = Math.min(piece.remaining(), pending.remaining());
      pending.put(piece.slice(piece.position(), bytes)).flip();
      piece.position(piece.position() + bytes);
      copyWholeFields();
      hasFailed |= !pending.compact().hasRemaining();
    }
  }

  private void copyWholeFields() {
    while (pending.hasRemaining() && !hasFailed) {
      int start = pending.position();
      try {
        copyNext(start);
      } catch (MalformedMessageException incomplete) {
        pending.position(start);
        return;
      }
    }
  }

  /** Changes the state only after its last read, so that it can be repeated with more bytes. */
  private void copyNext(int start) {
    if (recordBytesLeft > 0) {
      int bytes = Math.min(recordBytesLeft, pending.remaining());
      pending.position(start + bytes);
      recordBytesLeft -= bytes;
      return;
    }
    if (version == NONE) {
      readHead();
    } else if (areTagsNext) {
      readTags();
      areTagsNext = false;
    } else if (partitionsLeft > 0) {
      in.readInt();
      recordBytesLeft = readLength();
      partitionsLeft--;
      areTagsNext = isFlexible();
      keep(pending.slice(start, Integer.BYTES));
      keep(ByteBuffer.wrap(isFlexible() ? new byte[] {1} : new byte[Integer.BYTES]));
      return;
    } else if (partitionsLeft == 0) {
      partitionsLeft = NONE;
      areTagsNext = isFlexible();
    } else if (topicsLeft > 0) {
      var _ = version < FIRST_WITH_TOPIC_IDS ? in.readNullableString(isFlexible()) : in.readUuid();
      partitionsLeft = readLength();
      topicsLeft--;
    } else {
      pending.position(pending.limit());
    }
    keep(pending.slice(start, pending.position() - start));
  }

  private void readHead() {
    RequestFrame head = RequestFrame.read(pending);
    if (head.apiKey() != ApiKey.PRODUCE || !head.isSupported()) {
      hasFailed = true;
      return;
    }
    boolean isFlexible = head.version() >= FIRST_FLEXIBLE;
    if (head.version() >= FIRST_WITH_TRANSACTIONAL_ID) {
      in.readNullableString(isFlexible);
    }
    in.readShort(); // acks
    in.readInt(); // timeout
    topicsLeft = isFlexible ? in.readUnsignedVarint() - 1 : in.readInt();
    version = head.version();
  }

  private void readTags() {
    for (int tags = in.readTagCount(); tags > 0; tags--) {
      in.readUnsignedVarint();
      pending.position(in.readTagEnd());
    }
  }

  /** The reader's own methods would require what the length counts to have arrived. */
  private int readLength() {
    return isFlexible() ? in.readUnsignedVarint() - 1 : in.readInt();
  }

  private boolean isFlexible() {
    return version >= FIRST_FLEXIBLE;
  }

  private void keep(ByteBuffer bytes) {
    hasFailed |= bytes.remaining() > out.remaining();
    if (!hasFailed) {
      out.put(bytes);
    }
  }
}
