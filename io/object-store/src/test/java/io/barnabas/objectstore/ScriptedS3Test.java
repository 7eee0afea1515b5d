package io.barnabas.objectstore;

import static io.barnabas.objectstore.Loopback.answer;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the S3 client against responses that a healthy server does not send. */
@Tag("slow")
class ScriptedS3Test extends StoreFixture {
  private final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
  private volatile HttpHandler script = it -> answer(it, 200, "x");

  @AutoClose
  private final WebServer server =
      new WebServer(
          it -> {
            connections.add(it.getRemoteAddress());
            script.handle(it);
          });

  private final Map<String, String> settings = s3Settings(server.url(), "");

  @ParameterizedTest
  @CsvSource({
    "503, Busy, THROTTLED, the store is busy (HTTP 503 Busy)",
    "404, '', MISCONFIGURED, remote.storage.s3.endpoint",
    "301, PermanentRedirect, MISCONFIGURED, remote.storage.s3.region",
    "400, PublicEndpointForbidden, MISCONFIGURED, s3.oss-REGION-internal.aliyuncs.com",
    "403, PublicEndpointForbidden, MISCONFIGURED, remote.storage.s3.endpoint",
    "403, SecondLevelDomainForbidden, MISCONFIGURED, remote.storage.s3.path.style",
    "400, ExpiredToken, DENIED, check the credentials",
    "409, ConditionalRequestConflict, UNAVAILABLE, HTTP 409",
    "501, NotImplemented, MISCONFIGURED, conditional writes"
  })
  void aRefusalHasItsReason(int status, String code, Reason reason, String message) {
    script =
        it -> answer(it, status, code.isEmpty() ? "" : "<Error><Code>" + code + "</Code></Error>");
    ObjectStore store = open(settings);
    List.of(store.get("a", 1), store.putIfAbsent("a", bytes("x")))
        .forEach(it -> assertFails(it, reason, message));
  }

  @ParameterizedTest
  @CsvSource({
    "400, BadDigest, 200, both crc crc",
    "400, BadDigest, 501, both crc md5 md5",
    "400, BadDigest, 403, both crc md5 md5",
    "200, '', 200, both md5 md5",
    "400, InvalidRequest, 200, both md5 md5",
    "501, NotImplemented, 501, both md5 md5"
  })
  void aCrcReplacesMd5OnlyWhereTheStoreVerifiesIt(
      int ofWrongCrc, String code, int ofRightCrc, String expected) {
    byte[] content = new byte[300_001];
    new Random(1).nextBytes(content);
    List<String> sent = new CopyOnWriteArrayList<>();
    script =
        it -> {
          CRC32C crc = new CRC32C();
          crc.update(it.getRequestBody().readAllBytes());
          String claimed = it.getRequestHeaders().getFirst("x-amz-checksum-crc32c");
          if (it.getRequestHeaders().containsKey("Content-MD5")) {
            sent.add(claimed == null ? "md5" : "both");
          } else {
            sent.add(claimed == null ? "none" : "crc");
          }
          if (claimed == null) {
            answer(it, 200, "");
          } else if (ByteBuffer.wrap(Base64.getDecoder().decode(claimed)).getInt()
              == (int) crc.getValue()) {
            answer(it, ofRightCrc, "");
          } else {
            answer(
                it, ofWrongCrc, code.isEmpty() ? "" : "<Error><Code>" + code + "</Code></Error>");
          }
        };
    ObjectStore store = open(settings);
    await(store.put("a", ByteBuffer.wrap(content)));
    await(store.put("b", ByteBuffer.wrap(content)));
    assertThat(String.join(" ", sent)).isEqualTo(expected);
  }

  /** The client does not recognize the IPv4-mapped address as loopback, so treats it as remote. */
  @ParameterizedTest
  @CsvSource({"127.0.0.1, UNSIGNED-PAYLOAD", "[::ffff:127.0.0.1], [0-9a-f]{64}"})
  void plainHttpSignsTheBodyExceptForALocalGateway(String host, String hash) {
    CompletableFuture<Headers> sent = new CompletableFuture<>();
    script =
        it -> {
          sent.complete(it.getRequestHeaders());
          answer(it, 200, "");
        };
    settings.put("remote.storage.s3.endpoint", endpoint(host));
    await(open(settings).put("a", bytes("x")));
    assertThat(sent.join().getFirst("x-amz-content-sha256")).matches(hash);
    assertThat(sent.join().getFirst("Authorization")).contains("content-md5");
  }

  @Test
  void aWebPageIsNeitherARangeNorAnEmptyListing() {
    script = it -> answer(it, 200, "<html></html>");
    ObjectStore store = open(settings);
    assertFails(store.getRange("a", 1, 2), Reason.MISCONFIGURED, "ignores ranges");
    assertFails(store.list("", "", 1), Reason.UNAVAILABLE, "not a complete listing");
  }

  @Test
  void aShortPageIsContinued() {
    String first =
        "<IsTruncated>true</IsTruncated><NextContinuationToken>more</NextContinuationToken>";
    String last =
        "<IsTruncated>false</IsTruncated><Contents><Key>a</Key><Size>2</Size>"
            + "<LastModified>1970-01-01T00:00:03Z</LastModified></Contents>";
    script =
        it ->
            answer(
                it,
                200,
                "<ListBucketResult>"
                    + (it.getRequestURI().getQuery().contains("more") ? last : first)
                    + "</ListBucketResult>");
    assertThat(await(open(settings).list("", "", 5)))
        .containsExactly(new ObjectStore.Entry("a", 2, 3000));
  }

  @Test
  void aBodyThatBreaksOffIsNotCalledCorrupt() {
    script =
        it -> {
          it.sendResponseHeaders(200, 9);
          it.getResponseBody().flush();
          throw new IOException("closes the connection");
        };
    assertFails(open(settings).get("a", 9), Reason.UNAVAILABLE, "was interrupted");
  }

  @Test
  void hungTricklingAndQueuedCallsExpireAndFreeTheirThreads() {
    settings.put("remote.storage.threads", "1");
    settings.put("remote.storage.request.timeout.ms", "300");
    ObjectStore store = open(settings);
    script =
        it -> {
          if (it.getRequestURI().getPath().endsWith("trickles")) {
            it.sendResponseHeaders(200, 99_999);
            while (!Thread.interrupted()) {
              it.getResponseBody().write(0);
              it.getResponseBody().flush();
              LockSupport.parkNanos(20_000_000);
            }
          } else if (!it.getRequestURI().getPath().endsWith("hangs")) {
            answer(it, 200, "");
          }
        };
    awaitService(store);
    List.of(
            store.get("trickles", 99_999),
            store.get("hangs", 1),
            store.put("hangs", ByteBuffer.allocate(8 << 20)))
        .forEach(it -> assertFails(it, Reason.UNAVAILABLE, "timeout.ms=300"));
    awaitService(store);
  }

  private void awaitService(ObjectStore store) {
    Loopback.awaitTrue(
        () ->
            await(
                store.get("a", 1).thenCompose(_ -> store.delete("a")).handle((_, e) -> e == null)));
  }

  @Test
  void hungWritesHoldUpNeitherReadsNorClosing() {
    settings.put("remote.storage.threads", "1");
    script =
        it -> {
          if (it.getRequestMethod().equals("GET")) {
            answer(it, 200, "x");
          }
        };
    ObjectStore store = open(settings);
    var writes = Stream.generate(() -> store.put("a", bytes("x"))).limit(5).toList();
    assertThat(await(store.get("a", 1))).isEqualTo(bytes("x"));
    store.close();
    writes.forEach(it -> assertFails(it, Reason.UNAVAILABLE, "the store is closed"));
  }

  @Test
  void eachReadingThreadReusesAConnection() {
    settings.put("remote.storage.threads", "24");
    Phaser together = new Phaser(24);
    String body = "x".repeat(1 << 20);
    script =
        it -> {
          together.arriveAndAwaitAdvance();
          it.getResponseHeaders().add("Content-Range", "bytes 0-1048575/9999999");
          answer(it, 206, body);
        };
    ObjectStore store = open(settings);
    for (int count : List.of(48, 24)) {
      Stream.generate(() -> store.getRange("a", 0, 1 << 20).thenApply(ByteBuffer::remaining))
          .limit(count)
          .toList()
          .forEach(this::await);
    }
    assertThat(connections).hasSize(24);
  }

  @Test
  @Tag("long")
  void idleThreadsEnd() {
    CompletableFuture<Void> watched = new CompletableFuture<>();
    script =
        it -> {
          watched.join();
          answer(it, 200, "x");
        };
    CompletableFuture<Thread> reader = new CompletableFuture<>();
    var _ = open(settings).get("a", 1).thenRun(() -> reader.complete(Thread.currentThread()));
    watched.complete(null);
    Loopback.awaitTrue(() -> !reader.join().isAlive());
  }

  @Test
  void aVersionedBucketNamesThePermissionsThatADeletionLacks() {
    script =
        it -> {
          it.getResponseHeaders().add("x-amz-delete-marker", "true");
          answer(it, it.getRequestMethod().equals("DELETE") ? 204 : 403, "");
        };
    ObjectStore lenient = open(settings);
    await(lenient.delete("a"));
    assertThat(lenient.trouble().orElseThrow()).contains("s3:ListBucketVersions");

    settings.put("remote.storage.delete.versions", "true");
    assertFails(open(settings).delete("a"), Reason.DENIED, "s3:ListBucketVersions");
  }

  @ParameterizedTest
  @CsvSource({"429, SlowDown, 2", "400, ExpiredToken, 2", "403, AccessDenied, 1", "501, '', 1"})
  void theVersioningIsAskedForAgainOnlyAfterAPassingFailure(int status, String code, int rounds) {
    Set<String> asked = ConcurrentHashMap.newKeySet();
    script =
        it -> {
          if (it.getRequestMethod().equals("GET")) {
            asked.add(it.getRequestHeaders().getFirst("amz-sdk-invocation-id"));
            Loopback.refuse(it, status, code);
          } else {
            answer(it, 204, "");
          }
        };
    ObjectStore store = open(settings);
    await(store.delete("a"));
    await(store.delete("b"));
    assertThat(asked).hasSize(rounds);
  }

  private String endpoint(String host) {
    return "http://" + host + ":" + server.port();
  }
}
