package io.barnabas.objectstore.cloud;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * A Google Cloud Storage bucket. Uses the XML API, because only that API has a distinct error code
 * for a missing object.
 */
public final class GoogleBucket extends RestBucket {
  private static final String LISTING = "ListBucketResult";

  private final GoogleTokens tokens;
  private final boolean deletesVersions;

  public GoogleBucket(ObjectStoreConfig config, ObjectStoreConfig.Google google) {
    super(
        config,
        google.endpoint(),
        google.bucket(),
        google.prefix(),
        "remote.storage.gcs.endpoint.url");
    tokens = new GoogleTokens(config, google);
    deletesVersions = config.deletesVersions();
  }

  @Override
  void authorize(SdkHttpRequest.Builder request, int contentBytes) {
    tokens.headers().forEach(request::putHeader);
  }

  @Override
  public boolean put(String key, ByteBuffer content, boolean overwrites) throws IOException {
    var request =
        request(SdkHttpMethod.PUT, base + key)
            .putHeader("x-goog-hash", "crc32c=" + Digests.base64(Digests.crc(content)));
    if (!overwrites) {
      request.putHeader("x-goog-if-generation-match", "0");
    }
    return upload(request, content, it -> !overwrites && it.code().equals("PreconditionFailed"));
  }

  @Override
  Page<ObjectStore.Entry> page(
      String prefix, @Nullable String after, @Nullable String token, int limit) throws IOException {
    var request = listRequest(prefix, limit).putRawQueryParameter("list-type", "2");
    if (token != null) {
      request.putRawQueryParameter("continuation-token", token);
    } else if (after != null) {
      request.putRawQueryParameter("start-after", after);
    }
    return listing(
        request,
        LISTING,
        page -> {
          String next = page.text("NextContinuationToken");
          if (next.isEmpty() && isTruncated(page)) {
            throw incompleteListing();
          }
          return new Page<>(
              page.all("Contents").map(GoogleBucket::entry).toList(), next.isEmpty() ? null : next);
        });
  }

  private SdkHttpRequest.Builder listRequest(String prefix, int limit) {
    return request(SdkHttpMethod.GET, "")
        .putRawQueryParameter("prefix", prefix)
        .putRawQueryParameter("max-keys", Integer.toString(limit));
  }

  private static boolean isTruncated(Xml page) {
    return page.text("IsTruncated").equals("true");
  }

  private static ObjectStore.Entry entry(Xml object) {
    return new ObjectStore.Entry(
        object.text("Key"),
        Long.parseLong(object.text("Size")),
        Instant.parse(object.text("LastModified")).toEpochMilli());
  }

  @Override
  public void delete(String key) throws IOException {
    if (!deletesVersions || !deleteGenerations(base + key)) {
      remove(request(SdkHttpMethod.DELETE, base + key), null);
    }
  }

  /**
   * Deletes an object's generations, and returns whether there were any. In a prefix listing they
   * come before all longer names.
   */
  private boolean deleteGenerations(String name) throws IOException {
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      Xml page =
          listing(
              listRequest(name, 100).putRawQueryParameter("versions", "true"), LISTING, it -> it);
      List<Xml> own = page.all("Version").filter(it -> it.text("Key").equals(name)).toList();
      for (Xml version : own) {
        remove(
            request(SdkHttpMethod.DELETE, name)
                .putRawQueryParameter("generation", version.text("Generation")),
            "storage.objects.delete");
      }
      if (!isTruncated(page) || own.size() < page.all("Version").count()) {
        return !own.isEmpty();
      }
    }
    throw incompleteListing();
  }

  @Override
  public void close() {
    super.close();
    tokens.close();
  }
}
