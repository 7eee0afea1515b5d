package io.barnabas.conformance.plugin;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The settings and clients of a node with all of {@link Acme}'s plugins. Staff users authenticate
 * on a separate listener.
 */
public record AcmeNode(BrokerSettings settings, int staffPort) {
  private static final String KAFKA = "org.apache.kafka.common.security.";
  static final Map<String, String> MODULES =
      Map.of(
          "PLAIN",
          KAFKA + "plain.PlainLoginModule",
          "SCRAM-SHA-256",
          KAFKA + "scram.ScramLoginModule",
          "OAUTHBEARER",
          KAFKA + "oauthbearer.OAuthBearerLoginModule");

  static AcmeNode in(Path folder) throws IOException {
    BrokerSettings base = BrokerSettings.in(Files.createDirectories(folder)).forGroups();
    int port = Ports.free();
    AcmeNode node =
        new AcmeNode(base, port)
            .with(
                """
   listeners=%s,STAFF://127.0.0.1:%d
   plugin.path=%s
   acme.log=%4$s
   listener.security.protocol.map=PLAINTEXT:PLAINTEXT,STAFF:SASL_PLAINTEXT
   listener.name.staff.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,OAUTHBEARER
   listener.name.staff.oauthbearer.sasl.login.callback.handler.class=Acme$Wallet
   config.providers=vault
   config.providers.vault.class=Acme$Vault
   config.providers.vault.param.acme.log=%4$s
   num.partitions=${vault:kafka/topics:partitions}
   principal.builder.class=Acme$Badges
   authorizer.class.name=Acme$Guard
   create.topic.policy.class.name=Acme$Rules
   alter.config.policy.class.name=Acme$Rules
   metric.reporters=Acme$Collector
   transaction.state.log.num.partitions=1
   """
                    .formatted(
                        base.configs().get("listeners"),
                        port,
                        jar(folder),
                        folder.resolve("calls")));
    for (var module : MODULES.entrySet()) {
      String prefix = "listener.name.staff." + module.getKey().toLowerCase(Locale.ROOT);
      node =
          node.with(
              prefix + ".sasl.server.callback.handler.class=Acme$Directory",
              prefix
                  + ".sasl.jaas.config="
                  + module.getValue()
                  + " required suffix=\"-pw\" secret=\"badge-node\";");
    }
    return node;
  }

  /** Packs the plugins for {@code plugin.path}. */
  public static Path jar(Path folder) throws IOException {
    Path classes = Path.of("target", "test-classes");
    Path jar = folder.resolve("acme.jar");
    try (var out = new JarOutputStream(Files.newOutputStream(jar));
        var files =
            Files.newDirectoryStream(
                classes.resolve(Acme.class.getPackageName().replace('.', '/')), "Acme[.$]*")) {
      for (Path file : files) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
        Files.copy(file, out);
      }
    }
    return jar;
  }

  /** Applies {@code name=value} lines. A line without a value removes the setting. */
  AcmeNode with(String... lines) {
    BrokerSettings changed = settings;
    for (String line : String.join("\n", lines).lines().toList()) {
      String[] parts = line.replace("Acme$", Acme.class.getName() + "$").split("=", 2);
      changed = parts.length == 1 ? changed.without(line) : changed.with(parts[0], parts[1]);
    }
    return new AcmeNode(changed, staffPort);
  }

  BrokerProcess start() throws IOException {
    BrokerProcess process = BrokerProcess.start(settings);
    process.awaitReady();
    return process;
  }

  List<String> calls() {
    try {
      return Files.readAllLines(settings.folder().resolve("calls"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void awaitCall(String part) {
    Eventually.holds(() -> calls().stream().anyMatch(it -> it.contains(part)), this::calls);
  }

  Map<String, Object> login(String mechanism, String user, String secret) {
    return Map.of(
        "bootstrap.servers",
        "127.0.0.1:" + staffPort,
        "client.id",
        "app",
        "security.protocol",
        "SASL_PLAINTEXT",
        "sasl.mechanism",
        mechanism,
        "sasl.login.callback.handler.class",
        Acme.Wallet.class.getName(),
        "sasl.jaas.config",
        "%s required username=\"%s\" password=\"%3$s\" secret=\"%3$s\";"
            .formatted(MODULES.get(mechanism), user, secret));
  }

  Map<String, Object> ann(Map<String, Object> more) {
    Map<String, Object> all = new HashMap<>(login("PLAIN", "ann", "ann-pw"));
    all.putAll(more);
    return all;
  }

  Admin admin() {
    return Admin.create(ann(Map.of()));
  }

  KafkaProducer<String, String> producer(Map<String, Object> more) {
    return new KafkaProducer<>(ann(more), new StringSerializer(), new StringSerializer());
  }

  KafkaConsumer<String, String> consumer(String group, String protocol) {
    return new KafkaConsumer<>(
        ann(
            Map.of(
                "group.id",
                group,
                "group.protocol",
                protocol,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                20)),
        new StringDeserializer(),
        new StringDeserializer());
  }

  static List<String> read(KafkaConsumer<String, String> consumer, int count) {
    List<String> values = new ArrayList<>();
    while (values.size() < count) {
      consumer.poll(Duration.ofMillis(50)).forEach(it -> values.add(it.value()));
    }
    return values;
  }

  static KafkaFuture<Void> newTopics(Admin admin, String... topics) {
    return admin
        .createTopics(Stream.of(topics).map(it -> new NewTopic(it, 1, (short) 1)).toList())
        .all();
  }

  static KafkaFuture<Void> set(
      Admin admin, ConfigResource.Type type, String resource, Map<String, String> values) {
    return admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(type, resource),
                values.entrySet().stream()
                    .map(
                        it ->
                            new AlterConfigOp(
                                new ConfigEntry(it.getKey(), it.getValue()),
                                it.getValue().isEmpty()
                                    ? AlterConfigOp.OpType.DELETE
                                    : AlterConfigOp.OpType.SET))
                    .toList()))
        .all();
  }

  static List<AclBinding> noReading(String topic) {
    return List.of(
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("Staff:ann", "*", AclOperation.READ, AclPermissionType.DENY)));
  }

  static String basic(String user, String password) {
    return "Basic "
        + Base64.getEncoder()
            .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
  }

  /** Sends a GET to the port configured by {@code portSetting}, and returns the status and body. */
  String get(String portSetting, String path, String authorization) throws IOException {
    var http =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + settings.configs().get(portSetting) + path)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    http.setRequestProperty("Authorization", authorization);
    int status = http.getResponseCode();
    try (InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream()) {
      return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
