package io.barnabas.conformance.broker;

import io.barnabas.environment.text.UserProperties;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Apache Kafka, broker and controller in one process unless the settings name its roles, so that a
 * scenario can be shown to be true of it.
 *
 * @param jars the folder of its jars
 * @param libraries a folder of another release's jars, of which all but Kafka's own are used
 */
record ApacheKafka(Path jars, Path libraries) implements Make {
  private static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
  private static final String PROTOCOLS = "listener.security.protocol.map";
  private static final Path LOGGING = Path.of("target", "kafka-servers", "logging", "*");
  private static final String HEAP = "-Xmx512m";

  ApacheKafka(Path jars) {
    this(jars, jars);
  }

  @Override
  public List<String> prepare(BrokerSettings settings, String java, List<String> commonOptions)
      throws IOException {
    Path properties = settings.folder().resolve("broker.properties");
    BrokerSettings complete =
        settings.configs().containsKey("process.roles") ? settings : complete(settings);
    Files.writeString(properties, complete.properties());
    if (!Files.exists(settings.dataFolder().resolve("meta.properties"))) {
      format(properties);
    }
    List<String> command = new ArrayList<>(List.of(java));
    command.addAll(commonOptions);
    command.addAll(SharedClasses.of("kafka-" + jars.getFileName()));
    command.addAll(List.of(HEAP, "-Dkafka.logs.dir=" + settings.folder()));
    command.add(
        "-Dorg.slf4j.simpleLogger.defaultLogLevel="
            + System.getProperty("kafka.log.level", "warn"));
    command.addAll(
        List.of("-cp", classPath(properties.toString()), "kafka.Kafka", properties.toString()));
    return command;
  }

  /** The controller's port is a new one with every start; nobody else remembers it. */
  private static BrokerSettings complete(BrokerSettings settings) {
    int controller = Ports.free();
    Map<String, String> configs = new LinkedHashMap<>(settings.configs());
    configs.put("process.roles", "broker,controller");
    configs.put("controller.quorum.voters", BrokerSettings.NODE_ID + "@127.0.0.1:" + controller);
    configs.put("controller.listener.names", "CONTROLLER");
    configs.putIfAbsent("inter.broker.listener.name", "PLAINTEXT");
    String listeners = configs.get("listeners");
    configs.putIfAbsent("advertised.listeners", listeners);
    configs.put("listeners", listeners + ",CONTROLLER://127.0.0.1:" + controller);
    configs.merge(PROTOCOLS, "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT", ApacheKafka::joined);
    configs.putIfAbsent("offsets.topic.replication.factor", "1");
    configs.putIfAbsent("transaction.state.log.replication.factor", "1");
    configs.putIfAbsent("transaction.state.log.min.isr", "1");
    return settings.withConfigs(configs);
  }

  private static String joined(String protocols, String base) {
    return protocols.contains("PLAINTEXT:PLAINTEXT,")
        ? protocols + ",CONTROLLER:PLAINTEXT"
        : protocols + "," + base;
  }

  @Override
  public Command storageTool(List<String> arguments) throws IOException {
    int file = arguments.indexOf("-c");
    return Command.tool(
        file < 0 ? classPath() : classPath(arguments.get(file + 1)),
        "kafka.tools.StorageTool",
        "",
        arguments);
  }

  private void format(Path properties) throws IOException {
    Command format = storageTool(List.of("format", "-t", CLUSTER_ID, "-c", properties.toString()));
    if (format.exitCode() != 0) {
      throw new IOException("Kafka's format failed: " + format.output() + format.errors());
    }
  }

  /** Kafka finds on its class path what Barnabas finds by {@code plugin.path}. */
  private String classPath(String file) throws IOException {
    String plugins = UserProperties.read(Path.of(file)).get("plugin.path");
    return classPath() + (plugins == null ? "" : File.pathSeparator + plugins);
  }

  private String classPath() throws IOException {
    try (Stream<Path> files = libraries.equals(jars) ? Stream.empty() : Files.list(libraries)) {
      return Stream.concat(
              Stream.of(jars.resolve("*"), LOGGING),
              files.filter(it -> !it.getFileName().toString().startsWith("kafka")).sorted())
          .map(Path::toString)
          .collect(Collectors.joining(File.pathSeparator));
    }
  }
}
