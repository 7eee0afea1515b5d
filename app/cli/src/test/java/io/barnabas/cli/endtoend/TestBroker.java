package io.barnabas.cli.endtoend;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Tool;
import io.barnabas.cli.ToolRun;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.observability.status.ObservedBroker;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A broker in this process, on a port of its own, with tools that know where it is. */
public final class TestBroker implements AutoCloseable {
  private final BrokerProcess process;
  private final String server;

  private TestBroker(BrokerProcess process) {
    this.process = process;
    this.server = "127.0.0.1:" + process.addresses().getFirst().getPort();
  }

  public static TestBroker start(Path folder) {
    return start(folder, Map.of());
  }

  public static TestBroker start(Path folder, Map<String, String> settings) {
    Map<String, String> properties = new HashMap<>(settings);
    properties.put("listeners", "PLAINTEXT://127.0.0.1:0");
    properties.put("log.dirs", folder.toString());
    properties.put("group.initial.rebalance.delay.ms", "0");
    HostDefaults defaults = new HostDefaults(3, folder.toString());
    return new TestBroker(BrokerProcess.start(BrokerConfig.parse(properties, defaults)));
  }

  /** Where it listens. */
  public String server() {
    return server;
  }

  ObservedBroker observed() {
    return process.observed();
  }

  /** Runs a tool against the broker; the arguments are separated by spaces. */
  public ToolRun run(Tool.ToolFactory tool, String arguments) {
    return runWithInput("", tool, arguments);
  }

  public ToolRun runWithInput(String input, Tool.ToolFactory tool, String arguments) {
    String[] all =
        Stream.concat(Stream.of("--bootstrap-server", server), Stream.of(arguments.split(" ")))
            .toArray(String[]::new);
    return ToolRun.withInput(input, tool, all);
  }

  @Override
  public void close() {
    process.stop();
  }
}
