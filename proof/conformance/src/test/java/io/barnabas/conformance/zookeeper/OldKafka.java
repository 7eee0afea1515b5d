package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs brokers and tools of a release of Apache Kafka with ZooKeeper, on a JDK 17 where there is
 * one.
 */
public enum OldKafka implements Make {
  V0_11("0.11"),
  V2_1("2.1"),
  V2_8("2.8"),
  V3_9("3.9");

  private final String jars;

  OldKafka(String folder) {
    this.jars = Path.of("target", "kafka-servers", folder, "*").toString();
  }

  @Override
  public List<String> prepare(BrokerSettings settings, String java, List<String> commonOptions)
      throws IOException {
    Path logging =
        Files.writeString(
            settings.folder().resolve("log4j.properties"),
            """
        log4j.rootLogger=WARN, out
        log4j.appender.out=org.apache.log4j.ConsoleAppender
        log4j.appender.out.layout=org.apache.log4j.SimpleLayout
        """);
    return command(
        List.of(
            "-Dlog4j.configuration=" + logging.toUri(),
            "kafka.Kafka",
            Installation.fileOf(settings).toString()));
  }

  @Override
  public Command storageTool(List<String> arguments) {
    throw new UnsupportedOperationException("A cluster with ZooKeeper is not formatted");
  }

  List<String> command(List<String> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                java(), "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", jars));
    command.addAll(arguments);
    return command;
  }

  /** Runs a class of {@code kafka.admin}, which has to succeed, and returns its output. */
  String tool(String line) throws IOException {
    Command run = Command.run("", command(List.of(("kafka.admin." + line).split(" "))));
    assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
    return run.output();
  }

  private static String java() throws IOException {
    Path installed = Path.of("/usr/lib/jvm");
    try (Stream<Path> jdks =
        Files.isDirectory(installed) ? Files.list(installed) : Stream.empty()) {
      return jdks.filter(it -> it.toString().contains("-17"))
          .map(it -> it.resolve("bin/java"))
          .filter(Files::isExecutable)
          .findFirst()
          .orElse(Path.of(System.getProperty("java.home"), "bin", "java"))
          .toString();
    }
  }
}
