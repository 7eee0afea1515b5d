package io.barnabas.conformance.release;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.plugin.Acme;
import io.barnabas.conformance.plugin.AcmeNode;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Starts a node with every feature that has HTTP routes or metrics, and lists those routes and
 * metrics.
 */
final class FullNode implements AutoCloseable {
  private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");
  private static final Pattern REGISTRATION = Pattern.compile("REGISTER_(\\w+)_RECORD");
  private static final Pattern FEATURE =
      Pattern.compile("\"(barnabas[.\\w]+)\",\"min\\w+\":(\\d+),\"max\\w+\":(\\d+)");

  /** An HTTP server of the node. */
  enum Port {
    CONSOLE("console.port", "/api/unknown"),
    REGISTRY("schema.registry.port", "/unknown"),
    PROXY("http.port", "/unknown"),
    METRICS("metrics.port", "/health");

    private final String setting;
    private final String pathThatAsksAllRouters;

    Port(String setting, String pathThatAsksAllRouters) {
      this.setting = setting;
      this.pathThatAsksAllRouters = pathThatAsksAllRouters;
    }
  }

  private final int jmxPort = Ports.free();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Path askedRoutes;
  private final BrokerSettings settings;
  private final BrokerProcess process;

  FullNode(Path folder) throws IOException {
    askedRoutes = Files.createFile(folder.resolve("routes"));
    settings = settings(folder);
    process = BrokerProcess.start(settings);
  }

  private BrokerSettings settings(Path folder) throws IOException {
    Map<String, String> plain = BrokerSettings.in(folder).forGroups().configs();
    String controller = "127.0.0.1:" + Ports.free();
    List<String> options =
        List.of(
            "-Xmx256m",
            // The JVM writes no archive of shared classes while an agent runs.
            "-XX:-AutoCreateSharedArchive",
            RouteAgent.option(askedRoutes));
    BrokerSettings all =
        new BrokerSettings(folder, plain, options, Make.barnabas()).withJmx(jmxPort);
    for (Port port : Port.values()) {
      all = all.with(port.setting, "" + Ports.free());
    }
    return all.with("process.roles", "broker,controller")
        .with("controller.listener.names", "CONTROLLER")
        .with("controller.quorum.voters", "1@" + controller)
        .with(
            "listeners",
            plain.get("listeners")
                + ",SSL://127.0.0.1:"
                + Ports.free()
                + ",CONTROLLER://"
                + controller)
        .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT")
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.location", keys(folder).toString())
        .with("share.coordinator.state.topic.num.partitions", "1")
        .with("remote.storage.url", Files.createDirectory(folder.resolve("bucket")).toUri() + "")
        .with("remote.backup.enable", "true")
        .with("remote.backup.key", Base64.getEncoder().encodeToString(new byte[32]))
        .with("plugin.path", AcmeNode.jar(folder).toString())
        .with("acme.log", folder.resolve("calls").toString())
        .with("create.topic.policy.class.name", Acme.Rules.class.getName());
  }

  private static Path keys(Path folder) throws IOException {
    Instant from = Instant.now().minusSeconds(60);
    try {
      Identity own =
          Authority.create("CN=CA", from, Duration.ofDays(90))
              .issue("CN=broker", List.of("127.0.0.1"), from, Duration.ofDays(90));
      return Files.writeString(folder.resolve("broker.pem"), own.keyPem() + own.certificatePem());
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  void awaitReady() throws IOException {
    process.awaitReady();
    Eventually.holds(
        () -> send(Port.METRICS, "GET /ready").statusCode() == 200,
        () -> send(Port.METRICS, "GET /ready").body());
  }

  /** Creates topics, groups and a link, because their metrics appear only once one exists. */
  void use(String mirrorSource) throws Exception {
    String servers = process.broker().bootstrapServers();
    String link =
        "--bootstrap-server %s --create --mirror other --config bootstrap.servers=%s"
            .formatted(servers, mirrorSource);
    Command created =
        Tools.ofBarnabas("io.barnabas.cli.mirrors.ClusterMirrorsCommand", List.of(link.split(" ")));
    assertThat(created.exitCode()).as("%s", created).isZero();
    Map<String, Object> client = Map.of("bootstrap.servers", servers);
    try (Admin admin = Admin.create(client);
        var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        var queue =
            new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", servers, "group.id", "queue"),
                new StringDeserializer(),
                new StringDeserializer())) {
      NewTopic tiered =
          new NewTopic("t", 1, (short) 1).configs(Map.of("remote.storage.enable", "true"));
      admin.createTopics(List.of(tiered)).all().get();
      NewTopic schedule =
          new NewTopic("later", 1, (short) 1).configs(Map.of("schedule.target", "t"));
      admin.createTopics(List.of(schedule)).all().get();
      var offsets = Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(0));
      admin.alterConsumerGroupOffsets("g", offsets).all().get();
      queue.subscribe(List.of("t"));
      Eventually.holds(
          () -> {
            var _ = producer.send(new ProducerRecord<>("t", "value"));
            return !queue.poll(Duration.ofMillis(100)).isEmpty();
          },
          () -> "no records");
    }
    assertThat(send(Port.PROXY, "GET /topics/t/partitions/0/records").body()).contains("offset");
  }

  /**
   * Returns the Barnabas-only features in the node's registration, such as {@code BROKER
   * barnabas.backup 0-1}.
   */
  Set<String> privateFeatures() {
    Set<String> lines = new TreeSet<>();
    for (String record : metadataLog().lines().toList()) {
      Matcher role = REGISTRATION.matcher(record);
      if (role.find()) {
        FEATURE
            .matcher(record)
            .results()
            .map(
                it -> "%s %s %s-%s".formatted(role.group(1), it.group(1), it.group(2), it.group(3)))
            .forEach(lines::add);
      }
    }
    return lines;
  }

  private String metadataLog() {
    Path log = settings.dataFolder().resolve("__cluster_metadata-0/00000000000000000000.log");
    try {
      return Tools.ofBarnabas(
              "io.barnabas.cli.dump.DumpLogCommand",
              List.of("--cluster-metadata-decoder", "--files", log.toString()))
          .output();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a server's routes, such as {@code GET /subjects/{subject}}. */
  Set<String> routes(Port port) throws IOException {
    Files.writeString(askedRoutes, "");
    var _ = send(port, "GET " + port.pathThatAsksAllRouters);
    if (port == Port.CONSOLE) {
      var _ = send(port, "GET /health");
    }
    Set<String> routes = new TreeSet<>();
    Files.readAllLines(askedRoutes).forEach(it -> routes.add(it.endsWith(" ") ? it + "/" : it));
    return routes;
  }

  /** Sends a request without a body. */
  HttpResponse<String> send(Port port, String methodAndPath) {
    String[] words = methodAndPath.split(" ", 2);
    URI uri = URI.create("http://127.0.0.1:" + settings.configs().get(port.setting) + words[1]);
    HttpRequest request =
        HttpRequest.newBuilder(uri).method(words[0], HttpRequest.BodyPublishers.noBody()).build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
  }

  /** Returns each Prometheus metric name, plus a "name label" line for each of its labels. */
  Set<String> metrics() {
    Set<String> lines = new TreeSet<>();
    for (String sample : send(Port.METRICS, "GET /metrics").body().lines().toList()) {
      if (!sample.startsWith("#")) {
        String name = sample.split("[{ ]", 2)[0];
        lines.add(name);
        LABEL.matcher(sample).results().forEach(it -> lines.add(name + " " + it.group(1)));
      }
    }
    return lines;
  }

  /**
   * Returns every attribute of every MBean except the JVM's. Only the keys type and name keep their
   * values.
   */
  @SuppressWarnings("BanJNDI") // connects only to this class's own node
  Set<String> mbeans() {
    String url = "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi";
    Set<String> lines = new TreeSet<>();
    try (JMXConnector jmx = JMXConnectorFactory.connect(new JMXServiceURL(url))) {
      MBeanServerConnection server = jmx.getMBeanServerConnection();
      for (ObjectName bean : server.queryNames(null, null)) {
        if (bean.getDomain().matches("(kafka|barnabas).*")) {
          attributes(server, bean).forEach(it -> lines.add(patternOf(bean) + " " + it));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return lines;
  }

  private static Stream<String> attributes(MBeanServerConnection server, ObjectName bean)
      throws IOException {
    try {
      return Stream.of(server.getMBeanInfo(bean).getAttributes()).map(MBeanAttributeInfo::getName);
    } catch (InstanceNotFoundException _) {
      return Stream.empty();
    } catch (JMException e) {
      throw new IOException(e);
    }
  }

  private static String patternOf(ObjectName bean) {
    return Stream.of(bean.getKeyPropertyListString().split(","))
        .map(it -> it.matches("(type|name)=.*") ? it : it.replaceFirst("=.*", "=*"))
        .collect(joining(",", bean.getDomain() + ":", ""));
  }

  @Override
  public void close() throws IOException {
    http.close();
    process.close();
  }
}
