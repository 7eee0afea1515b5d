package io.barnabas.conformance.broker;

import java.io.IOException;
import java.nio.file.Path;

/** Releases of Apache Kafka whose server the build has at hand. */
public enum KafkaServer {
  V3_7("3.7", "3.9"),
  V3_8("3.8", "3.9"),
  V3_9("3.9"),
  V4_0("4.0", "4.3"),
  V4_1("4.1", "4.3"),
  V4_2("4.2", "4.3"),
  V4_3("4.3"),
  V4_4("4.4");

  private final Path jars;
  private final Path libraries;

  KafkaServer(String folder) {
    this(folder, folder);
  }

  /**
   * @param librariesOf the release whose libraries it uses, besides its own jars
   */
  KafkaServer(String folder, String librariesOf) {
    this.jars = Path.of("target", "kafka-servers", folder);
    this.libraries = jars.resolveSibling(librariesOf);
  }

  /** The make of its nodes. */
  public Make make() {
    return new ApacheKafka(jars, libraries);
  }

  /** Starts it, broker and controller in one process, and waits until it takes connections. */
  public BrokerProcess start(BrokerSettings settings) throws IOException {
    return BrokerProcess.start(settings.madeBy(make()));
  }
}
