package io.barnabas.objectstore.cloud;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Gives each upload a checksum that the store verifies. All stores support MD5. CRC-32C is far
 * cheaper, but some stores reject or ignore it, so it is used only after the store has detected a
 * deliberately wrong CRC.
 */
final class UploadChecksums {
  /** Smaller uploads use MD5, which at that size costs less than the request itself. */
  private static final int MIN_CRC_BYTES = 256 << 10;

  private static final long PROBE_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 501);
  private static final Set<String> MISMATCHES = Set.of("BadDigest", "XAmzContentChecksumMismatch");

  private final Digests digests = new Digests();
  private volatile boolean verifiesCrc;
  private long nextProbeNs = System.nanoTime();

  interface Upload {
    void send(Consumer<PutObjectRequest.Builder> checksum);
  }

  /**
   * @param isRepeatable whether the upload may be sent again after it has succeeded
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
    String md5 = digests.md5(content);
    upload.send(it -> it.contentMD5(md5));
  }

  private synchronized boolean claimProbe() {
    boolean isDue = System.nanoTime() - nextProbeNs >= 0;
    if (isDue) {
      nextProbeNs = System.nanoTime() + PROBE_INTERVAL_NS;
    }
    return isDue;
  }

  /**
   * Probes with a wrong CRC but a correct MD5, so even an accepted probe stores the right bytes.
   */
  private boolean rejectsWrongCrc(ByteBuffer content, Upload upload) throws IOException {
    String md5 = digests.md5(content);
    try {
      upload.send(it -> it.contentMD5(md5).checksumCRC32C(Digests.base64(~Digests.crc(content))));
      return false;
    } catch (SdkException e) {
      return e instanceof S3Exception refusal
          && MISMATCHES.contains(String.valueOf(refusal.awsErrorDetails().errorCode()));
    }
  }

  private boolean acceptsCrc(ByteBuffer content, Upload upload) {
    try {
      upload.send(it -> it.checksumCRC32C(Digests.base64(Digests.crc(content))));
      return true;
    } catch (S3Exception e) {
      // A gateway that drops the signed header returns 403.
      if (!REFUSALS.contains(e.statusCode())) {
        throw e;
      }
      verifiesCrc = false;
      return false;
    }
  }
}
