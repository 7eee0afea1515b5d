package io.barnabas.objectstore;

import static io.barnabas.objectstore.Loopback.answer;
import static io.barnabas.objectstore.Loopback.refuse;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * A fake of Google's XML API or Alibaba's S3 dialect, based on their manuals and public bug
 * reports. It checks no signatures, lists two keys per page, and keeps every generation.
 */
final class FakeCloudStore implements HttpHandler {
  final List<Generation> generations = new CopyOnWriteArrayList<>();
  final AtomicInteger versioningRequests = new AtomicInteger();
  volatile boolean isVersioned;
  volatile boolean isReadOnly;

  private final NavigableMap<String, Generation> live = new TreeMap<>();
  private final boolean isGoogle;
  private int lastId;

  record Generation(String key, String id, ByteBuffer content) {}

  FakeCloudStore(boolean isGoogle) {
    this.isGoogle = isGoogle;
  }

  @Override
  public synchronized void handle(HttpExchange call) throws IOException {
    String[] path = call.getRequestURI().getPath().split("/", 3);
    String method = call.getRequestMethod();
    if (path[1].equals("token")) {
      answer(call, 200, "{\"access_token\":\"" + path[2] + "\",\"expires_in\":3600}");
    } else if (!header(call, "Authorization").contains(isGoogle ? "Bearer granted" : "=test-key/")
        || (isReadOnly && !method.equals("GET"))) {
      refuse(call, 403, "AccessDenied");
    } else if (!path[1].equals("barnabas")) {
      refuse(call, 404, "NoSuchBucket");
    } else if (Loopback.query(call).containsKey("versioning")) {
      // OSS does not list GetBucketVersioning among its S3-compatible operations.
      versioningRequests.incrementAndGet();
      refuse(call, 403, "AccessDenied");
    } else if (path.length == 2) {
      answer(call, 200, tag("ListBucketResult", list(Loopback.query(call))));
    } else if (method.equals("PUT")) {
      put(call, path[2]);
    } else if (method.equals("DELETE")) {
      delete(call, path[2], Loopback.query(call).get("generation"));
    } else if (live.containsKey(path[2])) {
      get(call, live.get(path[2]).content());
    } else {
      refuse(call, 404, "NoSuchKey");
    }
  }

  private void put(HttpExchange call, String key) throws IOException {
    byte[] content = call.getRequestBody().readAllBytes();
    CRC32C crc = new CRC32C();
    crc.update(content);
    String hash =
        Base64.getEncoder()
            .encodeToString(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
    boolean mustBeNew =
        isGoogle
            ? header(call, "x-goog-if-generation-match").equals("0")
            : header(call, "x-oss-forbid-overwrite").equals("true") && !isVersioned;
    if (isGoogle && !header(call, "x-goog-hash").equals("crc32c=" + hash)) {
      refuse(call, 400, "BadDigest");
    } else if (!isGoogle && !header(call, "If-None-Match").isEmpty()) {
      refuse(call, 501, "NotImplemented");
    } else if (mustBeNew && live.containsKey(key)) {
      refuse(call, isGoogle ? 412 : 409, isGoogle ? "PreconditionFailed" : "FileAlreadyExists");
    } else {
      generations.add(new Generation(key, Integer.toString(++lastId), ByteBuffer.wrap(content)));
      live.put(key, generations.getLast());
      answer(call, 200, "");
    }
  }

  private void delete(HttpExchange call, String key, String id) throws IOException {
    boolean wasLive =
        live.values().removeIf(it -> it.key().equals(key) && (id == null || it.id().equals(id)));
    if (generations.removeIf(it -> it.id().equals(id)) || wasLive || !isGoogle) {
      answer(call, 204, "");
    } else {
      refuse(call, 404, "NoSuchKey");
    }
  }

  private void get(HttpExchange call, ByteBuffer content) throws IOException {
    String[] range = header(call, "Range").split("[=-]", -1);
    int size = content.limit();
    boolean isStandard = isGoogle || header(call, "x-oss-range-behavior").equals("standard");
    boolean isWhole = range.length == 1 || (!isStandard && Integer.parseInt(range[2]) >= size);
    int from = isWhole ? 0 : Integer.parseInt(range[1]);
    int to = isWhole ? size : Math.min(size, Integer.parseInt(range[2]) + 1);
    if (!isWhole && from >= size) {
      refuse(call, 416, "InvalidRange");
      return;
    } else if (!isWhole) {
      call.getResponseHeaders().add("Content-Range", "bytes " + from + "-" + (to - 1) + "/" + size);
    }
    byte[] part = new byte[to - from];
    content.get(from, part);
    answer(call, isWhole ? 200 : 206, part);
  }

  private String list(Map<String, String> query) {
    boolean hasAll = query.containsKey("versions");
    String token = query.get("continuation-token");
    String after = token == null ? query.getOrDefault("start-after", "") : token.substring(1);
    List<Generation> rest =
        (hasAll ? generations : live.values())
            .stream()
                .filter(
                    it -> it.key().startsWith(query.get("prefix")) && it.key().compareTo(after) > 0)
                .sorted(Comparator.comparing(Generation::key))
                .toList();
    int count = Math.min(2, Integer.parseInt(query.get("max-keys")));
    return tag("IsTruncated", rest.size() > count)
        + (rest.size() > count ? tag("NextContinuationToken", "~" + rest.get(count - 1).key()) : "")
        + rest.stream()
            .limit(count)
            .map(it -> tag(hasAll ? "Version" : "Contents", describe(it)))
            .collect(Collectors.joining());
  }

  private static String describe(Generation it) {
    return tag("Key", it.key())
        + tag("Generation", it.id())
        + tag("Size", it.content().limit())
        + tag("LastModified", "2026-01-02T03:04:05.678Z");
  }

  static String tag(String name, Object content) {
    return "<"
        + name
        + ">"
        + content.toString().replaceAll("&(?!amp;)", "&amp;")
        + "</"
        + name
        + ">";
  }

  private static String header(HttpExchange call, String name) {
    return Objects.toString(call.getRequestHeaders().getFirst(name), "");
  }
}
