package io.barnabas.objectstore.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** A container of Azure Blob Storage. */
public final class AzureBucket extends RestBucket {
  /** The first API version with {@code startFrom}. Markers are opaque, so cannot start at a key. */
  private static final String SERVICE_VERSION = "2026-02-06";

  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);
  private static final Set<String> EXISTS = Set.of("BlobAlreadyExists", "ConditionNotMet");

  private final ObjectStoreConfig.Azure azure;
  private final boolean deletesVersions;
  private final Digests digests = new Digests();
  private final @Nullable AzureTokens tokens;
  private volatile boolean isAccountChecked;

  public AzureBucket(ObjectStoreConfig config, ObjectStoreConfig.Azure azure) {
    super(
        config,
        azure.endpoint(),
        azure.container(),
        azure.prefix(),
        "remote.storage.azure.account.name and remote.storage.azure.endpoint.url");
    this.azure = azure;
    deletesVersions = config.deletesVersions();
    tokens = azure.key().isEmpty() && azure.sas().isEmpty() ? new AzureTokens(config) : null;
  }

  @Override
  void authorize(SdkHttpRequest.Builder request, int contentBytes) {
    request
        .putHeader("x-ms-version", SERVICE_VERSION)
        .putHeader("x-ms-date", HTTP_DATE.format(Instant.now()));
    azure
        .key()
        .ifPresent(it -> request.putHeader("Authorization", sign(request, contentBytes, it)));
    azure
        .sas()
        .ifPresent(
            it ->
                SdkHttpUtils.uriParams(URI.create("?" + it.text()))
                    .forEach(request::putRawQueryParameter));
    if (tokens != null) {
      request.putHeader("Authorization", "Bearer " + tokens.current());
    }
  }

  /** Azure's Shared Key scheme. The empty lines stand for headers that are never sent. */
  private static String sign(
      SdkHttpRequest.Builder request, int contentBytes, ObjectStoreConfig.Keys key) {
    List<String> lines =
        new ArrayList<>(
            List.of(request.method().name(), "", "", contentBytes == 0 ? "" : "" + contentBytes));
    Stream.of("Content-MD5", "Content-Type", "", "", "", "If-None-Match", "", "Range")
        .forEach(it -> lines.add(request.firstMatchingHeader(it).orElse("")));
    canonical(request.headers()).filter(it -> it.startsWith("x-ms-")).forEach(lines::add);
    lines.add("/" + key.id() + request.encodedPath());
    canonical(request.rawQueryParameters()).forEach(lines::add);
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(Base64.getDecoder().decode(key.secret()), "HmacSHA256"));
      byte[] signature = mac.doFinal(String.join("\n", lines).getBytes(UTF_8));
      return "SharedKey " + key.id() + ":" + Base64.getEncoder().encodeToString(signature);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Stream<String> canonical(Map<String, List<String>> values) {
    return values.entrySet().stream()
        .map(it -> it.getKey().toLowerCase(Locale.ROOT) + ":" + it.getValue().getFirst())
        .sorted();
  }

  @Override
  public boolean put(String key, ByteBuffer content, boolean overwrites) throws IOException {
    checkAccount();
    var request =
        request(SdkHttpMethod.PUT, base + key)
            .putHeader("x-ms-blob-type", "BlockBlob")
            .putHeader("Content-MD5", digests.md5(content));
    if (!overwrites) {
      request.putHeader("If-None-Match", "*");
    }
    boolean isWritten = upload(request, content, it -> !overwrites && EXISTS.contains(it.code()));
    // Repeat the account check until a write succeeds, as it may have been denied temporarily.
    isAccountChecked = true;
    return isWritten;
  }

  /**
   * Rejects an account with a hierarchical namespace. If a container-scoped role may not query
   * that, the first folder in a listing reveals it.
   */
  private void checkAccount() throws IOException {
    if (!isAccountChecked) {
      refuseHierarchy(
          call(
              request(SdkHttpMethod.GET, "")
                  .putRawQueryParameter("restype", "account")
                  .putRawQueryParameter("comp", "properties"),
              (answer, _) -> answer.matchingHeaders("x-ms-is-hns-enabled").contains("true"),
              it -> it.isTransient() && this.<Boolean>fail(it)));
    }
  }

  private static void refuseHierarchy(boolean isHierarchical) {
    if (isHierarchical) {
      throw new ObjectStoreException(
          Reason.MISCONFIGURED,
          "the account has a hierarchical namespace (Data Lake), which lists folders as blobs and keeps them; use an account without one");
    }
  }

  @Override
  Page<ObjectStore.Entry> page(
      String prefix, @Nullable String after, @Nullable String token, int limit) throws IOException {
    // Request one extra entry, because startFrom is inclusive.
    var request = listRequest(prefix, token, limit + 1);
    if (after != null) {
      request.putRawQueryParameter("startFrom", after);
    }
    return blobs(
        request,
        all ->
            all.map(AzureBucket::entry)
                .filter(it -> after == null || it.key().compareTo(after) > 0));
  }

  private SdkHttpRequest.Builder listRequest(String prefix, @Nullable String token, int limit) {
    var request =
        request(SdkHttpMethod.GET, "")
            .putRawQueryParameter("restype", "container")
            .putRawQueryParameter("comp", "list")
            .putRawQueryParameter("maxresults", Integer.toString(limit));
    if (!prefix.isEmpty()) {
      request.putRawQueryParameter("prefix", prefix);
    }
    return token == null ? request : request.putRawQueryParameter("marker", token);
  }

  private <T> Page<T> blobs(SdkHttpRequest.Builder request, Function<Stream<Xml>, Stream<T>> reader)
      throws IOException {
    return listing(
        request,
        "EnumerationResults",
        page -> {
          String next = page.text("NextMarker");
          return new Page<>(reader.apply(page.all("Blob")).toList(), next.isEmpty() ? null : next);
        });
  }

  private static ObjectStore.Entry entry(Xml blob) {
    refuseHierarchy(blob.text("ResourceType").equals("directory"));
    return new ObjectStore.Entry(
        blob.text("Name"),
        Long.parseLong(blob.text("Content-Length")),
        HTTP_DATE.parse(blob.text("Last-Modified"), Instant::from).toEpochMilli());
  }

  /** Deletes the blob before its versions, as Azure cannot delete the current version by id. */
  @Override
  public void delete(String key) throws IOException {
    var request = request(SdkHttpMethod.DELETE, base + key);
    remove(deletesVersions ? request.putHeader("x-ms-delete-snapshots", "include") : request, null);
    if (deletesVersions) {
      deleteOldVersions(base + key);
    }
  }

  private void deleteOldVersions(String name) throws IOException {
    String token = null;
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      Page<Xml> page =
          blobs(
              listRequest(name, token, 100).putRawQueryParameter("include", "versions"), it -> it);
      for (Xml blob : page.items()) {
        String id = blob.text("VersionId");
        if (!blob.text("Name").equals(name)) {
          return;
        } else if (!id.isEmpty() && !blob.text("IsCurrentVersion").equals("true")) {
          remove(
              request(SdkHttpMethod.DELETE, name).putRawQueryParameter("versionid", id),
              "deleteBlobVersion (x in a SAS)");
        }
      }
      token = page.nextToken();
      if (token == null) {
        return;
      }
    }
    throw incompleteListing();
  }

  @Override
  public void close() {
    super.close();
    if (tokens != null) {
      tokens.close();
    }
  }
}
