package io.barnabas.cli.endtoend;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A dedicated controller in this process, node 9, and the brokers that join it. */
final class TestController implements AutoCloseable {
  private final Path folder;
  private final String address;
  private final BrokerProcess process;

  TestController(Path folder) throws IOException {
    this.folder = folder;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Map<String, String> settings = node(9, "controller");
    settings.put("listeners", "C://" + address);
    HostDefaults defaults = new HostDefaults(3, folder.resolve("9").toString());
    process = BrokerProcess.start(BrokerConfig.parse(settings, defaults));
  }

  /** Starts a broker, reusing its directory from any earlier run. */
  TestBroker broker(int id) {
    return TestBroker.start(folder.resolve("" + id), node(id, "broker"));
  }

  private Map<String, String> node(int id, String role) {
    return new HashMap<>(
        Map.of(
            "node.id",
            "" + id,
            "process.roles",
            role,
            "controller.listener.names",
            "C",
            "controller.quorum.voters",
            "9@" + address,
            "listener.security.protocol.map",
            "C:PLAINTEXT,PLAINTEXT:PLAINTEXT"));
  }

  @Override
  public void close() {
    process.stop();
  }
}
