package io.barnabas.registry.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.schema.ReferenceResolver;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.decode.DecoderCache;
import io.barnabas.schema.decode.SchemaId;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that concurrent requests for a schema parse it only once. After a restart all clients send
 * the same schema at once, and each parse uses heap.
 */
@Timeout(120)
class SchemaCachesTest {
  private static final SchemaText TEXT = new SchemaText(SchemaType.AVRO, "\"int\"", List.of());

  private final AtomicInteger parses = new AtomicInteger();
  private final CountDownLatch allWait = new CountDownLatch(1);
  private final SchemaCatalog catalog =
      (SchemaCatalog)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {SchemaCatalog.class},
              (_, method, _) -> method.getName().equals("parse") ? parse() : Optional.of(TEXT));

  private Object parse() throws Exception {
    parses.incrementAndGet();
    allWait.await();
    return SchemaParser.parse(TEXT, ReferenceResolver.NONE);
  }

  private void parsesOnce(Callable<Object> lookUp) throws Exception {
    List<FutureTask<Object>> tasks = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      tasks.add(new FutureTask<>(lookUp));
      Thread thread = Thread.ofPlatform().daemon().start(tasks.getLast());
      while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
        Thread.yield();
      }
    }
    allWait.countDown();
    for (FutureTask<Object> task : tasks) {
      task.get();
    }
    assertThat(parses).hasValue(1);
  }

  @Test
  void writersShareOneParse() throws Exception {
    EncoderCache cache = new EncoderCache(catalog, 1 << 20);
    parsesOnce(() -> cache.of(TEXT));
  }

  @Test
  void readersShareOneParse() throws Exception {
    DecoderCache cache = new DecoderCache(catalog, 1 << 20, InstantSource.fixed(Instant.EPOCH));
    parsesOnce(() -> cache.find(new SchemaId.Numeric(1)));
  }
}
