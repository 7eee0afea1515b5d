package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A broker that can be started for a comparison. */
public sealed interface Contestant permits ApacheKafka, Barnabas {
  /** What the table calls the broker to compare with. */
  String APACHE_KAFKA = "Apache Kafka 4.4.0";

  /** The same, syncing after every batch. */
  String KAFKA_SYNCING = APACHE_KAFKA + ", syncing";

  /** What the table calls this broker. */
  String BARNABAS = "Barnabas";

  /** The same without its journal. */
  String BARNABAS_PAGECACHE = BARNABAS + ", pagecache";

  /** What folders are formatted with. */
  String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";

  /** Where it listens for TLS, seen from its other port. */
  static int tlsPort(int port) {
    return port + 1;
  }

  /** The same, which listens for TLS too. */
  Contestant encrypting();

  /** This broker with more settings, {@code name=value} each. */
  Contestant with(String... more);

  /** This broker with tiered storage in a bucket. */
  Contestant tieringTo(LoopbackS3 store);

  /** How the table calls it. */
  String title();

  /** How many processors its JVM is told of; 0 for the real ones. */
  default int processors() {
    return 0;
  }

  /** False for the variants that differ in when they sync. */
  default boolean hasDefaultDurability() {
    return title().equals(APACHE_KAFKA) || title().equals(BARNABAS) || processors() > 0;
  }

  /**
   * Does what must be done once before the first start, and gives the command that starts the
   * broker. The command's process becomes the broker's.
   *
   * @param folder an empty folder for data, configuration and logs
   * @param port where the broker is to listen, on the loopback address
   */
  List<String> prepare(Path folder, int port) throws IOException;

  /**
   * The same for a node of a cluster.
   *
   * @param node {@code name=value} each: its id, its listeners and the voters
   */
  List<String> prepareNode(Path folder, int port, List<String> node) throws IOException;
}
