package io.barnabas.benchmarks.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Apache Kafka as its own scripts start it: broker and controller in one process, the settings of
 * its config/server.properties, the heap and collector of its kafka-server-start.sh, formatted
 * beforehand. The time the scripts themselves take is left out, in its favour.
 *
 * @param title how the table calls it
 * @param libraries the folder of its jars
 * @param loggingConfig a log4j2 configuration
 * @param moreSettings {@code name=value} each, besides those of its file
 * @param encrypts whether it listens for TLS too
 */
public record ApacheKafka(
    String title, Path libraries, Path loggingConfig, List<String> moreSettings, boolean encrypts)
    implements Contestant {

  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx1G",
          "-Xms1G",
          "-server",
          "-XX:+UseG1GC",
          "-XX:MaxGCPauseMillis=20",
          "-XX:InitiatingHeapOccupancyPercent=35",
          "-XX:+ExplicitGCInvokesConcurrent",
          "-XX:MaxInlineLevel=15",
          "-Djava.awt.headless=true",
          "-Dcom.sun.management.jmxremote",
          "-Dcom.sun.management.jmxremote.authenticate=false",
          "-Dcom.sun.management.jmxremote.ssl=false");

  /** The one that {@code proof/benchmarks/run} has fetched into that build folder. */
  public static ApacheKafka in(Path target, String title, String... settings) {
    return new ApacheKafka(
        title,
        target.resolve("kafka/libs"),
        target.resolveSibling("apache-kafka/log4j2.xml"),
        List.of(settings),
        false);
  }

  @Override
  public Contestant with(String... more) {
    return new ApacheKafka(
        title,
        libraries,
        loggingConfig,
        Stream.concat(moreSettings.stream(), Stream.of(more)).toList(),
        encrypts);
  }

  /** Aiven's plugin caches on the heap and reads 32 MB ahead, as Barnabas does. */
  @Override
  public Contestant tieringTo(LoopbackS3 store) {
    String plugin = "io.aiven.kafka.tieredstorage.";
    return with(
        "remote.log.storage.system.enable=true",
        "remote.log.storage.manager.class.path="
            + libraries.resolveSibling("tiering/*")
            + ":"
            + libraries.resolveSibling("tiering"),
        "remote.log.storage.manager.class.name=" + plugin + "RemoteStorageManager",
        "remote.log.metadata.manager.listener.name=PLAINTEXT",
        "rlmm.config.remote.log.metadata.topic.replication.factor=1",
        "rlmm.config.remote.log.metadata.topic.min.isr=1",
        "rlmm.config.remote.log.metadata.topic.num.partitions=1",
        "log.initial.task.delay.ms=0",
        "log.retention.check.interval.ms=500",
        "rsm.config.chunk.size=" + (4 << 20),
        "rsm.config.fetch.chunk.cache.class=" + plugin + "fetch.cache.MemoryChunkCache",
        "rsm.config.fetch.chunk.cache.size=" + (256 << 20),
        "rsm.config.fetch.chunk.cache.prefetch.max.size=" + (32 << 20),
        "rsm.config.fetch.chunk.cache.thread.pool.size=32",
        "rsm.config.storage.backend.class=HttpBackend",
        "rsm.config.storage.url=" + store.endpoint() + "/" + LoopbackS3.BUCKET);
  }

  @Override
  public Contestant encrypting() {
    return new ApacheKafka(title, libraries, loggingConfig, moreSettings, true);
  }

  @Override
  public List<String> prepare(Path folder, int port) throws IOException {
    return prepare(folder, port, moreSettings, List.of("--standalone"));
  }

  private List<String> prepare(Path folder, int port, List<String> more, List<String> formatOptions)
      throws IOException {
    Path settings = folder.resolve("server.properties");
    Files.writeString(
        settings,
        settings(port, BrokerProcess.freePort(), folder.resolve("data"))
            + (encrypts ? String.join("\n", Certificates.settings(folder)) + "\n" : "")
            + String.join("\n", more));
    format(folder, settings, formatOptions);
    List<String> command = new ArrayList<>(List.of(java()));
    command.addAll(JVM_OPTIONS);
    command.add(
        "-Xlog:gc*:file=%s:time,tags:filecount=10,filesize=100M"
            .formatted(folder.resolve("kafkaServer-gc.log")));
    command.addAll(logging(folder));
    command.addAll(List.of("-cp", classPath(), "kafka.Kafka", settings.toString()));
    return command;
  }

  @Override
  public List<String> prepareNode(Path folder, int port, List<String> node) throws IOException {
    List<String> more = new ArrayList<>(moreSettings);
    more.add("controller.quorum.bootstrap.servers=");
    more.addAll(node);
    return prepare(folder, port, more, List.of());
  }

  /** The command of its {@code connect-mirror-maker.sh}, with that script's largest heap. */
  List<String> mirrorMaker(Path folder, Path settings) {
    List<String> command = new ArrayList<>(List.of(java()));
    command.addAll(JVM_OPTIONS);
    command.add("-Xmx2G");
    command.addAll(logging(folder));
    command.addAll(
        List.of(
            "-cp",
            libraries.resolveSibling("mirror/*").toString(),
            "org.apache.kafka.connect.mirror.MirrorMaker",
            settings.toString()));
    return command;
  }

  private String settings(int port, int controllerPort, Path logs) {
    return """
        process.roles=broker,controller
        node.id=1
        controller.quorum.bootstrap.servers=localhost:%2$d
        listeners=PLAINTEXT://localhost:%1$d%4$s,CONTROLLER://localhost:%2$d
        inter.broker.listener.name=PLAINTEXT
        advertised.listeners=PLAINTEXT://localhost:%1$d%4$s,CONTROLLER://localhost:%2$d
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL
        num.network.threads=3
        num.io.threads=8
        socket.send.buffer.bytes=102400
        socket.receive.buffer.bytes=102400
        socket.request.max.bytes=104857600
        log.dirs=%3$s
        num.partitions=1
        num.recovery.threads.per.data.dir=1
        offsets.topic.replication.factor=1
        share.coordinator.state.topic.replication.factor=1
        share.coordinator.state.topic.min.isr=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        log.retention.hours=168
        log.segment.bytes=1073741824
        log.retention.check.interval.ms=300000
        """
        .formatted(
            port,
            controllerPort,
            logs,
            encrypts ? ",SSL://localhost:" + Contestant.tlsPort(port) : "");
  }

  private void format(Path folder, Path settings, List<String> options) throws IOException {
    List<String> command = new ArrayList<>(List.of(java(), "-Xmx256M"));
    command.addAll(logging(folder));
    command.addAll(List.of("-cp", classPath(), "kafka.tools.StorageTool", "format"));
    command.addAll(options);
    command.addAll(List.of("-t", CLUSTER_ID, "-c", settings.toString()));
    BrokerProcess.runToEnd(command, folder.resolve("format.out"));
  }

  private List<String> logging(Path folder) {
    return List.of("-Dkafka.logs.dir=" + folder, "-Dlog4j2.configurationFile=" + loggingConfig);
  }

  private String classPath() {
    return libraries.resolve("*")
        + moreSettings.stream()
            .filter(it -> it.startsWith("plugin.path="))
            .map(it -> it.replace("plugin.path=", File.pathSeparator))
            .collect(Collectors.joining());
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }
}
