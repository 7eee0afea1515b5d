package io.barnabas.objectstore.cloud;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.concurrent.Semaphore;
import java.util.zip.CRC32C;
import software.amazon.awssdk.utils.Md5Utils;

/** Computes upload checksums, encoded for HTTP headers. */
final class Digests {
  /** Limits concurrent MD5 hashing, so that an upload backlog does not take CPU from producers. */
  private final Semaphore hashing =
      new Semaphore(Math.ceilDiv(Runtime.getRuntime().availableProcessors(), 4), true);

  String md5(ByteBuffer content) throws IOException {
    hashing.acquireUninterruptibly();
    try {
      return Md5Utils.md5AsBase64(new BufferStream(content));
    } finally {
      hashing.release();
    }
  }

  static int crc(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content.duplicate());
    return (int) crc.getValue();
  }

  static String base64(int crc) {
    return Base64.getEncoder().encodeToString(ByteBuffer.allocate(4).putInt(crc).array());
  }
}
