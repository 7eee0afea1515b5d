package io.barnabas.objectstore.s3;

import io.barnabas.environment.ObjectKeys;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.metadata.config.ObjectStoreConfig;
import io.barnabas.objectstore.Bucket;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A bucket of S3 or a compatible store. */
public final class S3Bucket implements Bucket {
  static final int PRECONDITION_FAILED = 412;

  /** A store may cut a page short, even to nothing. One that never ends must not keep a thread. */
  private static final int MAX_PAGES = 2 * ObjectStore.MAX_LISTED;

  private final S3Client client;
  private final String bucket;
  private final String base;
  private final UploadChecksums checksums = new UploadChecksums();

  public S3Bucket(ObjectStoreConfig config, ScheduledExecutorService timer) {
    ObjectStoreConfig.S3 s3 = (ObjectStoreConfig.S3) config.location();
    client = S3Clients.create(config, s3, timer);
    bucket = s3.bucket();
    base = s3.prefix();
  }

  @Override
  public boolean put(String key, ByteBuffer content, boolean overwrites) throws IOException {
    RequestBody body =
        RequestBody.fromContentProvider(
            () -> new BufferStream(content), content.remaining(), "application/octet-stream");
    try {
      checksums.send(
          content,
          overwrites,
          checksum ->
              client.putObject(
                  checksum.andThen(
                      it -> it.bucket(bucket).key(base + key).ifNoneMatch(overwrites ? null : "*")),
                  body));
      return true;
    } catch (SdkException e) {
      if (!overwrites
          && e instanceof S3Exception answer
          && answer.statusCode() == PRECONDITION_FAILED) {
        return false;
      }
      throw S3Failures.translate(e);
    }
  }

  @Override
  public ByteBuffer get(String key, int maxBytes) {
    return read(
        key,
        null,
        (answer, body) -> {
          Long size = answer.contentLength();
          if (size != null && size > maxBytes) {
            throw Bucket.tooLarge(maxBytes);
          }
          byte[] content =
              size == null
                  ? body.readNBytes(maxBytes)
                  : readFully(body, size.intValue(), new byte[size.intValue()]);
          if (body.read() >= 0) {
            throw Bucket.tooLarge(maxBytes);
          }
          return content;
        });
  }

  @Override
  public ByteBuffer getRange(String key, long position, int sizeBytes, byte[] into) {
    String range = position + "-" + (position + sizeBytes - 1);
    return read(
            key,
            "bytes=" + range,
            (answer, body) -> {
              String sent = Objects.toString(answer.contentRange(), "");
              if (sent.startsWith("bytes " + range + "/")) {
                return readFully(body, sizeBytes, into);
              }
              throw sent.startsWith("bytes " + position + "-")
                      || Objects.equals(answer.contentLength(), 0L)
                  ? Bucket.tooShort()
                  : new ObjectStoreException(Reason.MISCONFIGURED, "the store ignores ranges");
            })
        .limit(sizeBytes);
  }

  /** The body is read inside the SDK's call, where its timeout and retries apply. */
  private ByteBuffer read(
      String key, @Nullable String range, ResponseTransformer<GetObjectResponse, byte[]> reader) {
    try {
      return client.getObject(
          it -> it.bucket(bucket).key(base + key).range(range),
          (answer, body) -> {
            try {
              return ByteBuffer.wrap(reader.transform(answer, body));
            } catch (IOException e) {
              throw RetryableException.create("the answer broke off: " + e.getMessage(), e);
            } catch (ObjectStoreException e) {
              body.abort(); // closing would download the rest
              throw e;
            }
          });
    } catch (SdkException e) {
      throw S3Failures.translate(e);
    }
  }

  private static byte[] readFully(InputStream body, int size, byte[] content) throws IOException {
    if (body.readNBytes(content, 0, size) < size) {
      throw new EOFException("fewer than " + size + " bytes");
    }
    return content;
  }

  @Override
  public List<ObjectStore.Entry> list(String prefix, String after, int limit) {
    List<ObjectStore.Entry> entries = new ArrayList<>();
    if (after.compareTo(prefix) > 0 && !after.startsWith(prefix)) {
      return entries;
    }
    String start = !after.isEmpty() && after.startsWith(prefix) ? base + after : null;
    var request =
        ListObjectsV2Request.builder().bucket(bucket).prefix(base + prefix).startAfter(start);
    try {
      for (int pages = 0; pages < MAX_PAGES; pages++) {
        var page = client.listObjectsV2(request.maxKeys(limit - entries.size()).build());
        page.contents().forEach(it -> add(it, entries, after));
        if (page.isTruncated() == null) {
          break;
        } else if (!page.isTruncated() || entries.size() >= limit) {
          return entries;
        } else if (page.nextContinuationToken() == null) {
          break;
        }
        request.startAfter(null).continuationToken(page.nextContinuationToken());
      }
    } catch (SdkException e) {
      throw S3Failures.translate(e);
    }
    throw new ObjectStoreException(Reason.UNAVAILABLE, "the answer is not a complete listing");
  }

  /** Leaves out what cannot be ours, such as the markers by which some stores show folders. */
  private void add(S3Object object, List<ObjectStore.Entry> entries, String after) {
    String key = object.key().substring(base.length());
    if (!ObjectKeys.isValid(key)) {
      return;
    }
    if (key.compareTo(entries.isEmpty() ? after : entries.getLast().key()) <= 0) {
      throw new ObjectStoreException(Reason.MISCONFIGURED, "the store does not list keys in order");
    }
    entries.add(new ObjectStore.Entry(key, object.size(), object.lastModified().toEpochMilli()));
  }

  @Override
  public void delete(String key) {
    try {
      client.deleteObject(it -> it.bucket(bucket).key(base + key));
    } catch (NoSuchKeyException _) {
      // S3 answers 204, but not every compatible store does.
    } catch (SdkException e) {
      throw S3Failures.translate(e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
