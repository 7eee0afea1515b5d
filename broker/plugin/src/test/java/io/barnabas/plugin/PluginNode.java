package io.barnabas.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.acl.Requester;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.login.JaasText;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractThrowableAssert;

/** The plugins of a node with the listeners PLAINTEXT and STAFF. It binds no port. */
final class PluginNode implements AutoCloseable {
  /**
   * The calls that plugins have received. Static, because plugins are instantiated by class name.
   */
  static final List<String> CALLS = new CopyOnWriteArrayList<>();

  static final Origin HERE = new Origin(InetAddress.getLoopbackAddress(), Optional.empty());
  static final Executor DIRECT = Runnable::run;

  private Plugins plugins = Plugins.NONE;

  static BrokerConfig config(String... lines) {
    Map<String, String> file = new HashMap<>();
    file.put("listeners", "PLAINTEXT://127.0.0.1:24001,STAFF://127.0.0.1:24002");
    file.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,STAFF:SASL_PLAINTEXT");
    file.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,OAUTHBEARER");
    Stream.of(lines).map(it -> it.split("=", 2)).forEach(it -> file.put(it[0], it[1]));
    return BrokerConfig.parse(file, new HostDefaults(1, "data"));
  }

  Plugins load(String... lines) {
    close();
    CALLS.clear();
    BrokerConfig config = config(lines);
    Optional<JaasText.Entry> jaas =
        Optional.ofNullable(config.layers().statics().get("acme.jaas")).map(JaasText::parseEntry);
    plugins = Plugins.load(config, (_, _) -> jaas);
    return plugins;
  }

  Plugins start(String... lines) {
    Plugins.await(load(lines).start("cluster", DIRECT));
    return plugins;
  }

  long failuresOf(Class<?> plugin) {
    Map<String, Long> counts = new HashMap<>();
    plugins.reportFailures(counts::put);
    return counts.get(plugin.getName());
  }

  static Asker asker(Principal who, ApiKey api) {
    return new Asker(
        Requester.of(who, HERE.address()),
        4711,
        api,
        api.highestVersion(),
        7,
        "app",
        "acme",
        "1.0");
  }

  static AbstractThrowableAssert<?, ?> assertRefused(CompletionStage<?> answer, ErrorCode error) {
    return assertThatThrownBy(() -> Plugins.await(answer))
        .isInstanceOfSatisfying(
            RefusedException.class, it -> assertThat(it.error()).isEqualTo(error));
  }

  @Override
  public void close() {
    plugins.close();
    plugins = Plugins.NONE;
  }
}
