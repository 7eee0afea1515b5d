package io.barnabas.plugin;

import static io.barnabas.plugin.PluginNode.CALLS;
import static io.barnabas.plugin.PluginNode.DIRECT;
import static io.barnabas.plugin.PluginNode.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.protocol.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class PluginTest {
  @AutoClose private final Plugin plugin = new Plugin("com.acme.Own", Map.of());
  @AutoClose private final PluginNode node = new PluginNode();

  @Test
  void aCallRunsOnAThreadOfThePluginAndIsAnsweredByTheCallersExecutor() throws Exception {
    BlockingQueue<Runnable> shard = new LinkedBlockingQueue<>();
    CompletableFuture<Thread> answer = plugin.call(shard::add, Thread::currentThread);
    Runnable delivery = shard.take();
    assertThat(answer).isNotDone();
    delivery.run();
    assertThat(answer.resultNow()).matches(Plugins::owns).matches(Thread::isDaemon);
  }

  @Test
  void whatAPluginThrowsIsCountedAndKeptFromTheClient() {
    var answer =
        plugin.call(
            DIRECT,
            () -> {
              throw new StackOverflowError("secret");
            });
    assertRefused(answer, ErrorCode.UNKNOWN_SERVER_ERROR)
        .hasMessageContaining("com.acme.Own failed")
        .hasMessageNotContaining("secret");
    assertThat(plugin.failures()).isOne();
  }

  @Test
  void callsDoNotWaitForThoseThatHang() {
    CompletableFuture<String> gate = new CompletableFuture<>();
    var stuck = IntStream.range(0, 20).mapToObj(_ -> plugin.call(DIRECT, gate::get)).toList();
    assertThat(plugin.call(DIRECT, () -> "quick").join()).isEqualTo("quick");
    gate.complete("late");
    assertThat(stuck).map(CompletableFuture::join).containsOnly("late");
  }

  @Test
  void aMissedDeadlineInterruptsAndIsCountedOnceAgainstThePluginThatHangs() {
    CompletableFuture<Exception> woken = new CompletableFuture<>();
    Callable<Boolean> hanging =
        () -> {
          woken.complete(catchThrowableOfType(Exception.class, new CountDownLatch(1)::await));
          throw woken.join();
        };
    try (Plugin caller = new Plugin("com.acme.Caller", Map.of("plugin.timeout.ms", "1000"))) {
      assertRefused(caller.call(DIRECT, () -> plugin.run(hanging)), ErrorCode.REQUEST_TIMED_OUT)
          .hasMessageContaining("com.acme.Own did not respond in time");
      assertThat(woken.join()).isInstanceOf(InterruptedException.class);
      assertThat(List.of(caller.failures(), plugin.failures())).containsExactly(0L, 1L);
    }
  }

  @Test
  void aClosedPluginRefusesCalls() {
    plugin.close();
    assertRefused(plugin.call(DIRECT, () -> true), ErrorCode.REQUEST_TIMED_OUT);
  }

  @ParameterizedTest
  @CsvSource({
    "com.acme.Absent, com.acme.Absent was not found: put its jar into the plugins folder",
    "java.lang.String, does not implement org.apache.kafka.server.authorizer.Authorizer"
  })
  void anUnusableClassStopsTheStart(String name, String message) {
    assertThatThrownBy(() -> node.load("authorizer.class.name=" + name))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aCheckOfClassesNamesTheSetting() {
    var config = PluginNode.config("principal.builder.class=com.acme.Absent");
    assertThatThrownBy(() -> Plugins.checkClasses(config))
        .hasMessageStartingWith("principal.builder.class: The plugin com.acme.Absent");
  }

  public static final class Vault implements ConfigProvider {
    private Map<String, ?> parameters = Map.of();

    @Override
    public void configure(Map<String, ?> configs) {
      parameters = configs;
    }

    @Override
    public ConfigData get(String path) {
      throw new IllegalStateException("sealed", new IOException("no key for " + path));
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
      return parameters.isEmpty()
          ? get(path)
          : new ConfigData(Map.of(keys.iterator().next(), parameters.get("host") + path));
    }

    @Override
    public void close() {
      CALLS.add("closed");
    }
  }

  private static Map<String, Map<String, String>> read(Map<String, String> parameters)
      throws IOException {
    CALLS.clear();
    return new KafkaConfigProviders()
        .read(Vault.class.getName(), parameters, Map.of("/db", Set.of("url")), Map.of());
  }

  @Test
  void aConfigProviderGetsItsParametersAndIsClosed() throws IOException {
    assertThat(read(Map.of("host", "vault"))).isEqualTo(Map.of("/db", Map.of("url", "vault/db")));
    assertThat(CALLS).containsExactly("closed");
  }

  @Test
  void aConfigProviderThatFailsIsNamedWithTheRootCauseAndClosed() {
    assertThatThrownBy(() -> read(Map.of()))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("Vault failed", "sealed", "no key for /db");
    assertThat(CALLS).containsExactly("closed");
  }
}
