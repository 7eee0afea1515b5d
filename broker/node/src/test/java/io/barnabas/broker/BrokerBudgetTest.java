package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.ResourceBudget;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerBudgetTest {
  private static final ResourceBudget SMALL = new ResourceBudget(100_000_000, 64 << 20, 1024, 1);

  private static BrokerBudget budget(Map<String, String> settings) {
    return BrokerBudget.of(BrokerConfig.parse(settings, HostDefaults.of(64, "data")), SMALL);
  }

  @Test
  void defaultsShrinkWithoutAWarning() {
    BrokerBudget budget = budget(Map.of());
    assertThat(budget.warnings(budget.config())).isEmpty();
    assertThat(budget.config().storage().tailCacheBytes()).isLessThan(16 << 20);
    assertThat(budget.summary()).contains("2 worker threads", "488 connections");
  }

  @Test
  void theSharesMakeRoomForTheRegistryAndTheProxy() {
    assertThat(budget(Map.of()).resources()).isEqualTo(SMALL.withShards(2));
    assertThat(budget(Map.of("schema.registry.port", "8081")).resources().heapBytes())
        .isEqualTo(81_250_000);
    BrokerBudget both = budget(Map.of("schema.registry.port", "8081", "http.port", "8082"));
    assertThat(both.resources().heapBytes()).isEqualTo(68_750_000);
    assertThat(both.summary()).contains("heap 65 MB without the part of the schema registry");
  }

  private static BrokerBudget onCores(int cores, Map<String, String> settings) {
    ResourceBudget large = new ResourceBudget(8L << 30, 4L << 30, 65_536, 1);
    return BrokerBudget.of(BrokerConfig.parse(settings, HostDefaults.of(cores, "data")), large);
  }

  @ParameterizedTest
  @CsvSource({"16,3,15", "64,3,63", "16,32,32", "2,3,3", "2,1,1"})
  void kafkasNetworkThreadsAreAMinimum(int cores, String networkThreads, int shards) {
    BrokerBudget budget = onCores(cores, Map.of("num.network.threads", networkThreads));
    assertThat(budget.resources().shards()).isEqualTo(shards);
    assertThat(budget.warnings(budget.config())).isEmpty();
  }

  @Test
  void aSmallPodOnALargeNodeHasFewShardsUnlessItAsksForMore() {
    ResourceBudget pod = new ResourceBudget(494 << 20, 512 << 20, 65_536, 1);
    HostDefaults node = HostDefaults.of(64, "data");
    Map.of(
            Map.<String, String>of(), 7,
            Map.of("num.network.threads", "3"), 7,
            Map.of("num.network.threads", "12"), 12,
            Map.of("num.worker.threads", "24"), 24)
        .forEach(
            (settings, shards) ->
                assertThat(BrokerBudget.of(BrokerConfig.parse(settings, node), pod).resources())
                    .isEqualTo(pod.withShards(shards)));
  }

  @Test
  void aSmallHeapIsNotDividedAmongManyShards() {
    ResourceBudget process = new ResourceBudget(247 << 20, 3L << 30, 65_536, 1);
    BrokerConfig config = BrokerConfig.parse(Map.of(), HostDefaults.of(64, "data"));
    assertThat(BrokerBudget.of(config, process).resources().shards()).isEqualTo(7);
  }

  @Test
  void theWorkerThreadsAreALimit() {
    BrokerBudget budget = onCores(64, Map.of("num.worker.threads", "2"));
    assertThat(budget.resources().shards()).isEqualTo(2);
    assertThat(budget.warnings(budget.config())).isEmpty();

    budget = onCores(64, Map.of("num.worker.threads", "2", "num.network.threads", "3"));
    assertThat(budget.resources().shards()).isEqualTo(2);
    assertThat(budget.warnings(budget.config()))
        .singleElement()
        .asString()
        .contains("num.network.threads=3 has no effect", "num.worker.threads=2");
  }

  @Test
  void theSharesMakeRoomForRemoteStorage() {
    assertThat(budget(Map.of("remote.storage.url", "file:///bucket")).resources())
        .isEqualTo(new ResourceBudget(88_888_888, 64 << 20, 936, 2));
  }

  @Test
  void whatWasSetIsClampedWithAWarningAlsoAtRunTime() {
    Map<String, String> large = Map.of("log.cleaner.dedupe.buffer.size", "268435456");
    BrokerBudget budget = budget(large);
    for (BrokerConfig config :
        List.of(
            budget.config(),
            budget(Map.of()).config().withNodeId(3).withDynamic(large, Map.of()))) {
      assertThat(config.storage().cleanerDedupeBufferSize()).isEqualTo(5_000_000);
      assertThat(budget.warnings(config))
          .singleElement()
          .asString()
          .contains("size=268435456", "clamped to 5000000");
    }
  }

  @Test
  void aMessageSizeThatNoRequestCanCarryIsWarnedOf() {
    BrokerBudget budget = budget(Map.of("message.max.bytes", "52428800"));

    assertThat(budget.warnings(budget.config()))
        .singleElement()
        .asString()
        .contains("message.max.bytes=52428800", "16611392");
  }

  @Test
  void overridesTakeNamesAndBothKindsOfAddress() {
    String name = "max.connections.per.ip.overrides";
    assertThat(
            budget(Map.of(name, "app-1:5 , 127.0.0.1: 0,::1:7,"))
                .config()
                .sockets()
                .maxConnectionsPerIpOverrides())
        .isEqualTo(Map.of("app-1", 5, "127.0.0.1", 0, "::1", 7));
    assertThatThrownBy(() -> budget(Map.of(name, "app"))).hasMessageContaining("host:count");
    assertThatThrownBy(() -> budget(Map.of("max.connections.per.ip", "0")))
        .hasMessageContaining(name);
  }
}
