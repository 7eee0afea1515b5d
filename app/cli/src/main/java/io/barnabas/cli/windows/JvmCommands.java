package io.barnabas.cli.windows;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds the command lines that bin/launch builds on other systems.
 *
 * @param home the installation
 * @param variables the environment
 */
public record JvmCommands(Path home, Map<String, String> variables) {
  public static final boolean IS_WINDOWS = File.separatorChar == '\\';

  static final String BROKER = "kafka.Kafka";
  static final String ZOOKEEPER = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

  private static final Pattern COLLECTOR =
      Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah)GC");

  private static final List<String> OF_ALL =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-Xlog:disable",
          "-Xlog:all=error,cds*=off:stderr",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  /** The commands of an installation, with this process's environment. */
  public static JvmCommands of(Path home) {
    return new JvmCommands(home, System.getenv());
  }

  /**
   * @param isShort whether the tool ends before the second compiler would pay off
   */
  ProcessBuilder tool(boolean isShort, List<String> program) throws IOException {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("-Djdk.console=java.base", "-Dslf4j.internal.verbosity=ERROR"));
    if (isShort) {
      options.add("-XX:TieredStopAtLevel=1");
    }
    return jvm("-Xmx2g", options, ownClassPath(), program);
  }

  /** A broker with the arguments of kafka-server-start. */
  public ProcessBuilder broker(List<String> arguments) throws IOException {
    List<String> program = new ArrayList<>(List.of(StoppableServer.class.getName(), BROKER));
    if (arguments.isEmpty() || arguments.getFirst().startsWith("--override")) {
      program.add(home.resolve("config").resolve("server.properties").toString());
    }
    program.addAll(arguments);
    List<String> options = new ArrayList<>(List.of("-XX:+ExitOnOutOfMemoryError"));
    String ownLogs = Files.isWritable(home) ? home.resolve("logs").toString() : "";
    options.add("-Dbarnabas.logs.dir=" + text("LOG_DIR", ownLogs));
    options.addAll(jmxOptions());
    options.addAll(words("KAFKA_GC_LOG_OPTS", ""));
    return jvm("-Xms48m -Xmx1g", options, ownClassPath(), program);
  }

  /** JMX_PORT alone opens a port without a login, so only on loopback. */
  private List<String> jmxOptions() {
    String prefix = "-Dcom.sun.management.jmxremote";
    String port = text("JMX_PORT", "");
    List<String> options = new ArrayList<>();
    if (port.isEmpty()) {
      options.addAll(words("KAFKA_JMX_OPTS", ""));
    } else {
      options.add(prefix + ".rmi.port=" + port);
      String given = text("KAFKA_JMX_OPTS", "") + " " + text("KAFKA_OPTS", "");
      if (!text("KAFKA_JMX_OPTS", "").contains("jmxremote")
          && Stream.of("jmxremote.host=", "jmxremote.authenticate=true", "java.rmi.server.hostname")
              .noneMatch(given::contains)) {
        options.addAll(List.of(prefix + ".host=127.0.0.1", "-Djava.rmi.server.hostname=127.0.0.1"));
      }
      options.addAll(
          words("KAFKA_JMX_OPTS", prefix + ".authenticate=false " + prefix + ".ssl=false"));
      options.add(prefix + ".port=" + port);
    }
    if (Stream.concat(options.stream(), words("KAFKA_OPTS", "").stream())
        .anyMatch(it -> it.contains("jmxremote") || it.startsWith("-javaagent:"))) {
      options.add("-Dbarnabas.jmx=true");
    }
    return options;
  }

  /** A relative dataDir is in the installation, wherever the script is called from. */
  ProcessBuilder zooKeeperServer(Path config) throws IOException {
    Path whole = config.toRealPath();
    Path realHome = home.toRealPath();
    // Relative if possible, because the installation's name may be outside the code page.
    String file =
        (whole.startsWith(realHome) ? Path.of(".").resolve(realHome.relativize(whole)) : whole)
            .toString();
    return zooKeeper("info", List.of(StoppableServer.class.getName(), ZOOKEEPER, file))
        .directory(home.toFile());
  }

  ProcessBuilder zooKeeper(String logLevel, List<String> program) throws IOException {
    List<String> options =
        List.of(
            "-Dtinylog.level=" + logLevel,
            "-Dtinylog.level@org.apache.zookeeper=" + logLevel,
            "-Dzookeeper.jmx.log4j.disable=true");
    return jvm("-Xmx512m", options, ownClassPath(), program);
  }

  /**
   * One of Apache Kafka's own programs, whose jars are fetched first if they are missing.
   *
   * @param program the main class and its arguments
   */
  public ProcessBuilder apache(List<String> program) throws IOException {
    String kind = program.getFirst().startsWith("org.apache.kafka.connect.") ? "connect" : "tools";
    Path logging = home.resolve("config").resolve(kind + "-log4j2.properties");
    List<String> options =
        words("KAFKA_LOG4J_OPTS", "-Dlog4j2.configurationFile=" + logging.toUri());
    List<String> classPath = List.of(text("CLASSPATH", ""), apacheJars(kind));
    return jvm("-Xms256m -Xmx2g", options, classPath, program);
  }

  private String apacheJars(String kind) throws IOException {
    List<String> program = new ArrayList<>(List.of("io.barnabas.cli.apache.JarsCommand"));
    program.addAll(List.of(home.resolve("apache-kafka").toString(), "--kind=" + kind));
    if (!text("SSL_CERT_FILE", "").isEmpty()) {
      program.add("--certificates=" + text("SSL_CERT_FILE", ""));
    }
    Process fetch =
        new JvmCommands(home, Map.of())
            .tool(/* isShort= */ true, program)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String jars = new String(fetch.getInputStream().readAllBytes(), UTF_8).strip();
    if (fetch.onExit().join().exitValue() != 0) {
      throw new IOException("Apache Kafka's jars are missing, for the reason above");
    }
    return jars;
  }

  private List<String> ownClassPath() throws IOException {
    Path libs = home.resolve("libs");
    List<String> entries = new ArrayList<>();
    entries.addAll(List.of(jarsIn(libs), jarsIn(libs.resolve("zookeeper")), text("CLASSPATH", "")));
    if (Files.isDirectory(home.resolve("plugins"))) {
      try (Stream<Path> files = Files.walk(home.resolve("plugins"), FileVisitOption.FOLLOW_LINKS)) {
        files.filter(Files::isDirectory).sorted().forEach(it -> entries.add(jarsIn(it)));
      }
    }
    return entries;
  }

  private static String jarsIn(Path folder) {
    return folder + File.separator + "*";
  }

  private ProcessBuilder jvm(
      String heap, List<String> options, List<String> classPath, List<String> program) {
    List<String> words = new ArrayList<>(OF_ALL);
    words.addAll(words("KAFKA_HEAP_OPTS", heap));
    words.addAll(words("KAFKA_JVM_PERFORMANCE_OPTS", ""));
    words.addAll(options);
    words.addAll(words("KAFKA_OPTS", ""));
    addCollector(words);
    List<String> entries = classPath.stream().filter(it -> !it.isEmpty()).toList();
    words.add("-Dbarnabas.home=" + home);
    words.addAll(List.of("-cp", String.join(File.pathSeparator, entries)));
    words.addAll(program);
    if (IS_WINDOWS) {
      words.replaceAll(CommandWords::quote);
    }
    words.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    return new ProcessBuilder(words);
  }

  /** A JVM takes only one collector, so the user's choice replaces ours. */
  private void addCollector(List<String> options) {
    List<String> chosen =
        Stream.concat(
                options.stream(),
                Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                    .flatMap(name -> words(name, "").stream()))
            .filter(COLLECTOR.asMatchPredicate())
            .toList();
    Runtime.Version java = Runtime.version();
    if (chosen.isEmpty()) {
      options.add("-XX:+UseSerialGC");
    } else if (chosen.contains("-XX:+UseG1GC") && java.feature() == 25 && java.update() < 3) {
      System.err.println(
          "Warning: G1 of JDK %s can corrupt zstd data (JDK-8377811). Remove -XX:+UseG1GC, or use JDK 25.0.3 or later."
              .formatted(java));
    }
  }

  private List<String> words(String variable, String otherwise) {
    String value = variables.getOrDefault(variable, "");
    return CommandWords.split(value.isBlank() ? otherwise : value);
  }

  /** In cmd.exe, {@code set NAME="value"} makes the quotes part of the value. */
  private String text(String variable, String otherwise) {
    String value = variables.getOrDefault(variable, "").replace("\"", "").strip();
    return value.isEmpty() ? otherwise : value;
  }
}
