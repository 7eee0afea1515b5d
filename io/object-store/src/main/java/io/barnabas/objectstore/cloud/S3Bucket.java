package io.barnabas.objectstore.cloud;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A bucket of S3, of a compatible store, or of Alibaba OSS. */
public final class S3Bucket extends HttpBucket {
  static final int PRECONDITION_FAILED = 412;
  private static final int NOT_IMPLEMENTED = 501;
  private static final String ADDRESS = "remote.storage.s3.region and remote.storage.s3.endpoint";

  /** The object that tests conditional writes. It is not a valid key, so listings omit it. */
  private static final String PROBE = "~conditional-write";

  private final Link link;
  private final S3Client client;
  private final String bucket;
  private final boolean isAlibaba;
  private final boolean deletesVersions;

  /**
   * Whether a denied version deletion is an error. If not, the versions stay, so that deletions
   * keep working with the permissions that 0.3.0 needed.
   */
  private final boolean mustDeleteVersions;

  /** The error of the last attempt to delete versions. */
  private volatile Optional<String> trouble = Optional.empty();

  private final UploadChecksums checksums = new UploadChecksums();

  /**
   * Also inferred from responses, as the query needs a permission and versioning may start later.
   */
  private volatile boolean isVersioned;

  private volatile boolean hasAskedForVersioning;

  private record Version(String name, String id, boolean isLatest) {}

  public S3Bucket(ObjectStoreConfig config, ObjectStoreConfig.S3 s3) {
    super(s3.prefix());
    link = Link.toStore(config);
    client = S3Clients.create(config, s3, link);
    bucket = s3.bucket();
    isAlibaba = s3.isAlibaba();
    hasAskedForVersioning = isAlibaba;
    deletesVersions = config.deletesVersions();
    mustDeleteVersions = config.versions().orElse(false);
  }

  @Override
  public boolean put(String key, ByteBuffer content, boolean overwrites) throws IOException {
    if (!overwrites && isAlibaba) {
      requireConditions();
    }
    return write(key, content, overwrites);
  }

  private boolean write(String key, ByteBuffer content, boolean overwrites) throws IOException {
    RequestBody body =
        RequestBody.fromContentProvider(
            () -> new BufferStream(content), content.remaining(), "application/octet-stream");
    var request = PutObjectRequest.builder().bucket(bucket).key(base + key);
    try {
      if (!overwrites && isAlibaba) {
        request.overrideConfiguration(it -> it.putHeader("x-oss-forbid-overwrite", "true"));
      } else if (!overwrites) {
        request.ifNoneMatch("*");
      }
      checksums.send(
          content,
          overwrites,
          checksum ->
              noteVersion(client.putObject(request.build().copy(checksum), body).versionId()));
      return true;
    } catch (SdkException e) {
      if (!overwrites
          && e instanceof S3Exception answer
          && (answer.statusCode() == PRECONDITION_FAILED
              || refusal(answer).code().equals("FileAlreadyExists"))) {
        return false;
      }
      throw translate(e);
    }
  }

  /**
   * Checks that OSS honours conditional writes, by trying to overwrite an empty probe object. Runs
   * before each conditional write, because versioning (which disables conditions) may be enabled at
   * any time, and OSS does not support S3's GetBucketVersioning.
   */
  private void requireConditions() throws IOException {
    ByteBuffer empty = ByteBuffer.allocate(0);
    // The first write creates the object if it is missing.
    for (int writes = 0; writes < 2; writes++) {
      if (!write(PROBE, empty, false)) {
        return;
      }
    }
    throw new ObjectStoreException(
        Reason.MISCONFIGURED,
        "OSS ignores conditional writes once a bucket has had versioning, so two leaders could overwrite each other; use a bucket that never had it");
  }

  private boolean hasHadVersioning() {
    return Set.of("Enabled", "Suspended")
        .contains(
            String.valueOf(client.getBucketVersioning(it -> it.bucket(bucket)).statusAsString()));
  }

  private boolean isKnownAsVersioned() {
    try {
      if (!isVersioned && !hasAskedForVersioning && hasHadVersioning()) {
        isVersioned = true;
      }
      hasAskedForVersioning = true;
    } catch (S3Exception e) {
      hasAskedForVersioning = !refusal(e).isTransient();
    }
    return isVersioned;
  }

  private void noteVersion(@Nullable String id) {
    if (id != null && !id.isEmpty() && !id.equals("null")) {
      isVersioned = true;
    }
  }

  /** The body is read inside the SDK's call, where its retries apply. */
  @Override
  ByteBuffer read(String name, @Nullable String range, BodyReader<ByteBuffer> reader) {
    var request = GetObjectRequest.builder().bucket(bucket).key(name).range(range);
    if (isAlibaba) {
      // Otherwise a range past the end gets the whole object.
      request.overrideConfiguration(it -> it.putHeader("x-oss-range-behavior", "standard"));
    }
    try {
      return client.getObject(
          request.build(),
          (answer, body) -> {
            try {
              noteVersion(answer.versionId());
              return reader.read(answer.sdkHttpResponse(), body);
            } catch (IOException e) {
              throw RetryableException.create("the response was interrupted: " + e.getMessage(), e);
            } catch (ObjectStoreException e) {
              body.abort(); // closing would download the rest
              throw e;
            }
          });
    } catch (SdkException e) {
      throw translate(e);
    }
  }

  @Override
  Page<ObjectStore.Entry> page(
      String prefix, @Nullable String after, @Nullable String token, int limit) {
    var request = ListObjectsV2Request.builder().bucket(bucket).prefix(prefix).maxKeys(limit);
    try {
      var page =
          client.listObjectsV2(
              request.startAfter(token == null ? after : null).continuationToken(token).build());
      if (page.isTruncated() == null
          || (page.isTruncated()
              && page.nextContinuationToken() == null
              && page.contents().size() < limit)) {
        throw incompleteListing();
      }
      return new Page<>(
          page.contents().stream()
              .map(
                  it ->
                      new ObjectStore.Entry(it.key(), it.size(), it.lastModified().toEpochMilli()))
              .toList(),
          page.isTruncated() ? Objects.toString(page.nextContinuationToken(), "") : null);
    } catch (SdkException e) {
      throw translate(e);
    }
  }

  @Override
  public void delete(String key) {
    try {
      boolean triesVersions = deletesVersions && isKnownAsVersioned();
      if (triesVersions && deleteVersions(base + key)) {
        return;
      }
      var answer = client.deleteObject(it -> it.bucket(bucket).key(base + key));
      if (deletesVersions
          && !(triesVersions && trouble.isPresent())
          && Objects.equals(answer.deleteMarker(), true)) {
        isVersioned = true;
        deleteVersions(base + key);
      }
    } catch (NoSuchKeyException _) {
      // S3 returns 204 for a missing key, but not every compatible store does.
    } catch (SdkException e) {
      throw translate(e);
    }
  }

  /**
   * Deletes the latest version last, so that no older version reappears and the key is still listed
   * after a failure. Returns false if no version is listed, as with a store that returns version
   * ids but keeps no versions.
   */
  private boolean deleteVersions(String name) {
    try {
      List<Version> versions = versionsOf(name);
      versions.stream()
          .sorted(Comparator.comparing(Version::isLatest))
          .forEach(this::deleteVersion);
      trouble = trouble.filter(_ -> versions.isEmpty());
      return !versions.isEmpty();
    } catch (S3Exception e) {
      if (e.statusCode() != NOT_IMPLEMENTED) {
        ObjectStoreException failure =
            refusal(e)
                .explainForVersions("s3:ListBucketVersions and s3:DeleteObjectVersion", ADDRESS);
        if (mustDeleteVersions || failure.reason() != Reason.DENIED) {
          throw failure;
        }
        trouble = Optional.of("a deleted object stays in the bucket: " + failure.getMessage());
      }
      return false;
    }
  }

  @Override
  public Optional<String> trouble() {
    return trouble;
  }

  private void deleteVersion(Version version) {
    try {
      client.deleteObject(it -> it.bucket(bucket).key(version.name()).versionId(version.id()));
    } catch (S3Exception e) {
      if (translate(e).reason() != Reason.MISSING) {
        throw e;
      }
    }
  }

  /** Lists an object's versions and delete markers, which come before all longer names. */
  private List<Version> versionsOf(String name) {
    List<Version> found = new ArrayList<>();
    var pages =
        client
            .listObjectVersionsPaginator(it -> it.bucket(bucket).prefix(name).maxKeys(100))
            .iterator();
    for (int count = 0; count < MAX_PAGES; count++) {
      var page = pages.next();
      page.versions()
          .forEach(it -> found.add(new Version(it.key(), it.versionId(), it.isLatest())));
      page.deleteMarkers()
          .forEach(it -> found.add(new Version(it.key(), it.versionId(), it.isLatest())));
      if (found.removeIf(it -> !it.name().equals(name)) || !pages.hasNext()) {
        return found;
      }
    }
    throw incompleteListing();
  }

  private static ObjectStoreException translate(SdkException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ObjectStoreException ours) {
        return ours;
      }
    }
    return failure instanceof S3Exception answer
        ? refusal(answer).explain(ADDRESS)
        : new ObjectStoreException(Reason.UNAVAILABLE, String.valueOf(failure.getMessage()));
  }

  private static Refusal refusal(S3Exception answer) {
    return new Refusal(
        answer.statusCode(),
        Objects.toString(answer.awsErrorDetails().errorCode(), ""),
        Objects.toString(answer.awsErrorDetails().errorMessage(), ""));
  }

  @Override
  public void close() {
    client.close();
    link.close();
  }
}
