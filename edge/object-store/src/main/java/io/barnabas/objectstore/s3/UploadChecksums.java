package io.barnabas.objectstore.s3;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Gives each upload a checksum that the store verifies. All stores know MD5. CRC-32C is far
 * cheaper, but some refuse or ignore it, so it is used only after the store has rejected a wrong
 * one.
 */
final class UploadChecksums {
  /** Below this, the request costs more than MD5. */
  private static final int MIN_CRC_BYTES = 256 << 10;

  private static final long PROBE_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 501);
  private static final Set<String> MISMATCHES = Set.of("BadDigest", "XAmzContentChecksumMismatch");

  /** Unbounded, the MD5 of a backlog would take the cores from producers. */
  private final Semaphore hashing =
      new Semaphore(Math.ceilDiv(Runtime.getRuntime().availableProcessors(), 4), true);

  private volatile boolean verifiesCrc;
  private long nextProbeNs = System.nanoTime();

  interface Upload {
    void send(Consumer<PutObjectRequest.Builder> checksum);
  }

  /**
   * @param isRepeatable whether it may be sent again after a success
   */
  void send(ByteBuffer content, boolean isRepeatable, Upload upload) throws IOException {
    if (isRepeatable && content.remaining() >= MIN_CRC_BYTES) {
      if (!verifiesCrc && claimProbe()) {
        verifiesCrc = rejectsWrongCrc(content, upload);
      }
      if (verifiesCrc && acceptsCrc(content, upload)) {
        return;
      }
    }
    String md5 = md5(content);
    upload.send(it -> it.contentMD5(md5));
  }

  private synchronized boolean claimProbe() {
    boolean isDue = System.nanoTime() - nextProbeNs >= 0;
    if (isDue) {
      nextProbeNs = System.nanoTime() + PROBE_INTERVAL_NS;
    }
    return isDue;
  }

  /** The MD5 is right, so a store that accepts this has the right bytes, however late. */
  private boolean rejectsWrongCrc(ByteBuffer content, Upload upload) throws IOException {
    String md5 = md5(content);
    try {
      upload.send(it -> it.contentMD5(md5).checksumCRC32C(base64(~crc(content))));
      return false;
    } catch (SdkException e) {
      return e instanceof S3Exception refusal
          && MISMATCHES.contains(String.valueOf(refusal.awsErrorDetails().errorCode()));
    }
  }

  private boolean acceptsCrc(ByteBuffer content, Upload upload) {
    try {
      upload.send(it -> it.checksumCRC32C(base64(crc(content))));
      return true;
    } catch (S3Exception e) {
      // A gateway that drops the signed header answers 403.
      if (!REFUSALS.contains(e.statusCode())) {
        throw e;
      }
      verifiesCrc = false;
      return false;
    }
  }

  private String md5(ByteBuffer content) throws IOException {
    hashing.acquireUninterruptibly();
    try {
      return Md5Utils.md5AsBase64(new BufferStream(content));
    } finally {
      hashing.release();
    }
  }

  private static int crc(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content.duplicate());
    return (int) crc.getValue();
  }

  private static String base64(int crc) {
    return Base64.getEncoder().encodeToString(ByteBuffer.allocate(4).putInt(crc).array());
  }
}
