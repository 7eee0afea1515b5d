package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transfers that take longer than the timeout, through a throttling relay. */
@Tag("slow")
class SlowLinkTest extends StoreFixture {
  private static final int MB = 1_000_000;

  private final AtomicInteger hung = new AtomicInteger();
  private final Semaphore pings = new Semaphore(0);
  @AutoClose private final WebServer server = new WebServer(this::serve);

  private void serve(HttpExchange call) throws IOException {
    String path = call.getRequestURI().getPath();
    if (path.endsWith("hangs") || hung.get() > 0) {
      hung.incrementAndGet();
    } else if (path.endsWith("ping")) {
      pings.release();
      Loopback.refuse(call, 404, "NoSuchKey");
    } else if (path.endsWith("buffered")) {
      call.getRequestBody().readAllBytes();
      pings.acquireUninterruptibly(4);
      Loopback.answer(call, 200, "");
    } else if (call.getRequestHeaders().containsKey("Range")) {
      call.getResponseHeaders().add("Content-Range", "bytes 0-999999/1000000");
      Loopback.answer(call, 206, new byte[MB]);
    } else {
      Loopback.answer(call, 200, "");
    }
  }

  /** Opens a store with two write threads and four read threads, and warms it up. */
  private ObjectStore openAt(int port, int timeoutMs) {
    var settings = s3Settings("http://127.0.0.1:" + port, "");
    settings.put("remote.storage.request.timeout.ms", Integer.toString(timeoutMs));
    settings.put("remote.storage.threads", "4");
    ObjectStore store = open(settings);
    Loopback.awaitTrue(() -> await(store.put("a", bytes("x")).handle((_, e) -> e == null)));
    return store;
  }

  @Test
  void slowAndWaitingTransfersAreSentOnceAndSmallRequestsPassThem() throws IOException {
    try (Relay link = Relay.throttling(server.port(), 2 * MB)) {
      ObjectStore store = openAt(link.port(), 2000);
      List<CompletionStage<?>> large = new ArrayList<>();
      IntStream.range(0, 3)
          .forEach(_ -> large.add(store.putIfAbsent("a", ByteBuffer.allocate(MB))));
      IntStream.range(0, 5).forEach(_ -> large.add(store.getRange("a", 0, MB)));
      await(store.put("small", bytes("x")));
      await(store.get("small", 1));
      assertThat(large).noneMatch(it -> it.toCompletableFuture().isDone());
      large.forEach(this::await);
      assertThat(link.sentBytes).hasValueBetween(3 * MB, 3 * MB + 50_000);
    }
  }

  /** The server holds the upload for four pings, which is longer than the timeout. */
  @Test
  void anUploadInAProxysBufferLastsWhileTheStoreAnswers() {
    assertThat(await(openAt(server.port(), 1500).putIfAbsent("buffered", ByteBuffer.allocate(MB))))
        .isTrue();
  }

  /** If filling socket buffers counted as progress, each queued upload would run before failing. */
  @Test
  void aDeadStoreFailsWaitingUploadsWithThoseThatRun() {
    ObjectStore store = openAt(server.port(), 1000);
    ByteBuffer content = ByteBuffer.allocate(MB);
    Stream.generate(() -> store.putIfAbsent("hangs", content))
        .limit(40)
        .toList()
        .forEach(it -> assertFails(it, Reason.UNAVAILABLE, "timeout.ms=1000"));
    assertThat(hung).hasValueLessThan(20);
  }
}
