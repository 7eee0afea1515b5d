package io.barnabas.broker;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * Starts a node in this JVM.
 *
 * @deprecated use the test kit, which also has the schema registry and the HTTP proxy
 */
@Deprecated
public final class EmbeddedNode {
  private EmbeddedNode() {}

  /**
   * Starts the node, and returns once clients can use it.
   *
   * @return an action that shuts the node down cleanly
   */
  public static Runnable start(Map<String, String> settings) {
    BrokerConfig config = BrokerConfig.parse(settings, HostDefaults.of(1, "data"));
    config.warnings().forEach(LoggerFactory.getLogger(EmbeddedNode.class)::warn);
    return BrokerProcess.start(config)::stop;
  }
}
