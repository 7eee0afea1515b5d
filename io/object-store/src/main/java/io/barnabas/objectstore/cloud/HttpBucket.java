package io.barnabas.objectstore.cloud;

import io.barnabas.environment.ObjectKeys;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.objectstore.Bucket;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * The base class of HTTP stores, which validates their reads and listings. A "name" is a key with
 * the URL's prefix prepended.
 */
abstract class HttpBucket implements Bucket {
  /** A store may return short or empty pages. This limit stops an endless listing. */
  static final int MAX_PAGES = 2 * ObjectStore.MAX_LISTED;

  final String base;

  interface BodyReader<T> {
    T read(SdkHttpResponse answer, InputStream body) throws IOException;
  }

  /** One page of a listing. The last page has no next token. */
  record Page<T>(List<T> items, @Nullable String nextToken) {}

  HttpBucket(String base) {
    this.base = base;
  }

  abstract ByteBuffer read(String name, @Nullable String range, BodyReader<ByteBuffer> reader)
      throws IOException;

  /** Lists one page. Both arguments and results use full names, including the URL's prefix. */
  abstract Page<ObjectStore.Entry> page(
      String prefix, @Nullable String after, @Nullable String token, int limit) throws IOException;

  @Override
  public ByteBuffer get(String key, int maxBytes) throws IOException {
    return read(
        base + key,
        null,
        (answer, body) -> {
          long size = sizeOf(answer);
          if (size > maxBytes) {
            throw Bucket.tooLarge(maxBytes);
          }
          ByteBuffer content =
              size < 0
                  ? ByteBuffer.wrap(body.readNBytes(maxBytes))
                  : readFully(body, (int) size, new byte[(int) size]);
          if (body.read() >= 0) {
            throw Bucket.tooLarge(maxBytes);
          }
          return content;
        });
  }

  @Override
  public ByteBuffer getRange(String key, long position, int sizeBytes, byte[] into)
      throws IOException {
    String range = position + "-" + (position + sizeBytes - 1);
    return read(
        base + key,
        "bytes=" + range,
        (answer, body) -> {
          String sent = answer.firstMatchingHeader("Content-Range").orElse("");
          if (sent.startsWith("bytes " + range + "/")) {
            return readFully(body, sizeBytes, into);
          }
          throw sent.startsWith("bytes " + position + "-") || sizeOf(answer) == 0
              ? Bucket.tooShort()
              : new ObjectStoreException(Reason.MISCONFIGURED, "the store ignores ranges");
        });
  }

  private static long sizeOf(SdkHttpResponse answer) {
    return answer.firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(-1L);
  }

  private static ByteBuffer readFully(InputStream body, int size, byte[] into) throws IOException {
    if (body.readNBytes(into, 0, size) < size) {
      throw new EOFException("fewer than " + size + " bytes");
    }
    return ByteBuffer.wrap(into, 0, size);
  }

  @Override
  public List<ObjectStore.Entry> list(String prefix, String after, int limit) throws IOException {
    List<ObjectStore.Entry> entries = new ArrayList<>();
    if (after.compareTo(prefix) > 0 && !after.startsWith(prefix)) {
      return entries;
    }
    String start = !after.isEmpty() && after.startsWith(prefix) ? base + after : null;
    String token = null;
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      var page = page(base + prefix, start, token, limit - entries.size());
      page.items().forEach(it -> add(it, entries, after));
      token = page.nextToken();
      if (token == null || entries.size() >= limit) {
        return entries.subList(0, Math.min(limit, entries.size()));
      }
    }
    throw incompleteListing();
  }

  /** Adds an entry, skipping invalid keys such as the folder markers of some stores. */
  private void add(ObjectStore.Entry named, List<ObjectStore.Entry> entries, String after) {
    if (!named.key().startsWith(base)) {
      throw incompleteListing();
    }
    String key = named.key().substring(base.length());
    if (!ObjectKeys.isValid(key)) {
      return;
    }
    if (key.compareTo(entries.isEmpty() ? after : entries.getLast().key()) <= 0) {
      throw new ObjectStoreException(Reason.MISCONFIGURED, "the store does not list keys in order");
    }
    entries.add(new ObjectStore.Entry(key, named.sizeBytes(), named.modifiedMs()));
  }

  static ObjectStoreException incompleteListing() {
    return new ObjectStoreException(Reason.UNAVAILABLE, "the response is not a complete listing");
  }
}
