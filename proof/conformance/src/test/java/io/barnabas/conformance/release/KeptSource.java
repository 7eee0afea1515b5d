package io.barnabas.conformance.release;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.release.KeptCluster.Mode;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * The single-node source of the archived links. Its host name and port are fixed, because links
 * store them. Each test resolves the name to its own loopback address.
 */
final class KeptSource implements AutoCloseable {
  static final String SECURITY_FILE = "source.properties";
  private static final String HOST = "source.test";
  private static final int PORT = 9393;
  static final String SERVERS = HOST + ":" + PORT;

  private final String address;
  private final Path hosts;
  private final Path credentials;
  private final KeptCluster cluster;

  KeptSource(Path folder) throws IOException {
    int unique = Ports.free();
    address = "127.93.%d.%d".formatted(unique / 256, unique % 256);
    hosts =
        Files.write(
            folder.resolve("hosts"),
            List.of(
                address + " " + HOST,
                "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName()));
    credentials = Files.createDirectories(folder.resolve("credentials"));
    Files.write(
        credentials.resolve(SECURITY_FILE),
        List.of(
            "bootstrap.servers=" + SERVERS,
            "security.protocol=SASL_PLAINTEXT",
            "sasl.mechanism=SCRAM-SHA-256",
            "sasl.jaas.config=" + KeptCluster.JAAS));
    cluster = new KeptCluster(folder.resolve("source"), Mode.SINGLE, node -> at(address, node));
  }

  private static BrokerSettings at(String address, BrokerSettings node) {
    String plain = node.configs().get("listeners").split(",", -1)[0];
    return node.with("listeners", "%s,SASL_PLAINTEXT://%s:%d".formatted(plain, address, PORT))
        .with("console.port", "-1")
        .without("schema.registry.port");
  }

  /** The settings of a node whose links can reach this source. */
  BrokerSettings reachedBy(BrokerSettings node) {
    List<String> options =
        Stream.concat(node.jvmOptions().stream(), Stream.of("-Djdk.net.hosts.file=" + hosts))
            .toList();
    return new BrokerSettings(node.folder(), node.configs(), options, node.make())
        .with("mirror.config.dir", credentials.toString());
  }

  /** Returns the client config file for this source, which includes the password. */
  Path clientFile() {
    return credentials.resolve(SECURITY_FILE);
  }

  KeptCluster cluster() {
    return cluster;
  }

  void start(Make make) throws IOException {
    try {
      new ServerSocket(0, 1, InetAddress.getByName(address)).close();
    } catch (BindException e) {
      Assumptions.abort("the links' source needs the loopback address " + address + ": " + e);
    }
    cluster.start(make);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
