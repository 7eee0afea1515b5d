package io.barnabas.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.HttpEndpoint;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.registry.api.RegistryApi;
import io.barnabas.registry.http.HttpFront;
import io.barnabas.registry.store.StoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * An in-process broker on which registries can be started. Closing it stops the broker and its
 * registries.
 */
public final class RegistryNode implements AutoCloseable {
  public static final StoreConfig DEFAULTS = new StoreConfig(false, 3, 512 << 20);

  private final BrokerConfig config;
  private final BrokerProcess broker;
  private final HttpEndpoint endpoint;
  private final Cluster cluster;
  private final List<Runnable> closers = new ArrayList<>();

  public RegistryNode(Path folder, Map<String, String> more) {
    Map<String, String> settings = new HashMap<>();
    settings.put("listeners", "PLAINTEXT://127.0.0.1:0");
    settings.put("log.journal.file.bytes", "1048576");
    settings.put("schema.registry.port", "0");
    settings.putAll(more);
    config = BrokerConfig.parse(settings, new HostDefaults(3, folder.toString()));
    broker = BrokerProcess.start(config);
    endpoint = config.schemaRegistry().orElseThrow();
    cluster = connect();
  }

  public BrokerProcess broker() {
    return broker;
  }

  /** A shared client with all permissions. */
  public Cluster cluster() {
    return cluster;
  }

  /** Opens a new client, which the caller must close. */
  public Cluster connect() {
    return access().connect("test", 30_000);
  }

  ListenerAccess access() {
    return broker.accessAt(endpoint.listener());
  }

  /** Starts a fresh registry that skips no ids for earlier tests' deletions of the topic. */
  public RegistryCalls serve(StoreConfig store) {
    return serve(store, () -> 0, () -> 0);
  }

  public RegistryCalls serveAfterDeletions(StoreConfig store) {
    return serve(store, access()::schemaDeletions, access()::schemaIdGaps);
  }

  RegistryCalls serve(StoreConfig store, IntSupplier deletions, IntSupplier idGaps) {
    Registry registry =
        Registry.start(
            connect(),
            store,
            store.ownMemory(),
            access()::mirroredEndOffset,
            deletions,
            idGaps,
            access()::lacksSchemasClaim);
    HttpFront front = new HttpFront("schema registry", endpoint, config);
    closers.add(front::close);
    closers.add(registry::close);
    front.start(RegistryApi.routes(registry), RegistryApi.MEDIA_TYPE, access());
    return new RegistryCalls(front.url(), "");
  }

  public void stopRegistries() {
    closers.forEach(Runnable::run);
    closers.clear();
  }

  /**
   * Writes to {@code _schemas} as another registry would. Single quotes are replaced with double
   * quotes.
   */
  public void produce(int partition, String... keysAndValues) {
    try (Producer<String, String> producer =
        Producer.open(
            cluster, new ClientProperties(Map.of()), Serializer.string(), Serializer.string())) {
      for (int i = 0; i < keysAndValues.length; i += 2) {
        String key = quoted(keysAndValues[i]);
        String value = quoted(keysAndValues[i + 1]);
        producer
            .send(new ProducerRecord<>("_schemas", partition, null, key, value, List.of()))
            .await();
      }
    }
  }

  private static String quoted(String text) {
    return text == null ? null : text.replace('\'', '"');
  }

  public static void await(BooleanSupplier condition) {
    long endNs = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(endNs - System.nanoTime()).as("time left for a condition").isPositive();
      LockSupport.parkNanos(20_000_000);
    }
  }

  @Override
  public void close() {
    stopRegistries();
    cluster.close();
    broker.stop();
  }
}
