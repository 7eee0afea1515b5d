package io.barnabas.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.lang.annotation.Annotation;
import java.net.URI;
import java.net.URL;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A running cluster configured by {@link WithBarnabas} or {@link EmbeddedBarnabas}.
 *
 * @param topics the annotation's topics, plus those added through Spring's interface
 */
record DeclaredCluster(Annotation wanted, TestCluster cluster, Set<String> topics, int partitions)
    implements AutoCloseable {
  static final List<Class<? extends Annotation>> ANNOTATIONS =
      List.of(WithBarnabas.class, EmbeddedBarnabas.class);
  static final Annotation DEFAULT = Plain.class.getAnnotation(WithBarnabas.class);

  /** Referenced by name, because spring-kafka-test may not be on the class path. */
  static final String SPRING_BROKER = "org.springframework.kafka.test.EmbeddedKafkaBroker";

  /**
   * Spring's legacy system property, which names the property that receives the broker addresses.
   */
  private static final String BROKER_LIST_PROPERTY = "spring.embedded.kafka.brokers.property";

  private static final Pattern LOCAL_LISTENER =
      Pattern.compile("PLAINTEXT://(?:localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0)?:(\\d{1,5})\\s*");

  @WithBarnabas
  private interface Plain {}

  /**
   * Starts the cluster that the annotation describes.
   *
   * @param builder supplies the defaults
   * @param placeholders resolves the placeholders in a string
   */
  static DeclaredCluster start(
      Annotation wanted, TestCluster.Builder builder, UnaryOperator<String> placeholders) {
    String[] names;
    int partitions;
    if (wanted instanceof EmbeddedBarnabas embedded) {
      names = embedded.topics();
      partitions = embedded.partitions();
      builder.nodes(embedded.count()).schemaRegistry().setting("num.partitions", "" + partitions);
      Properties settings = settings(embedded, placeholders);
      builder.ports(takePorts(embedded, settings));
      settings.keySet().removeAll(Set.of("log.dir", "log.dirs"));
      settings.forEach((name, value) -> builder.setting((String) name, ((String) value).strip()));
      if (embedded.httpProxy()) {
        builder.httpProxy();
      }
    } else {
      WithBarnabas with = (WithBarnabas) wanted;
      names = with.topics();
      partitions = with.partitions();
      builder.nodes(with.nodes());
      for (String setting : with.settings()) {
        String[] parts = placeholders.apply(setting).split("=", 2);
        if (parts.length < 2) {
          throw new IllegalArgumentException("write the setting '" + setting + "' as name=value");
        }
        builder.setting(parts[0].strip(), parts[1].strip());
      }
    }
    Set<String> topics = new CopyOnWriteArraySet<>();
    Arrays.stream(names).map(placeholders).forEach(topics::add);
    topics.forEach(topic -> builder.topic(topic, partitions));
    return new DeclaredCluster(wanted, builder.start(), topics, partitions);
  }

  /** Returns the test's cluster annotation, and throws if the test has more than one. */
  static Optional<Annotation> onlyOne(Object test, List<Annotation> found) {
    if (found.size() > 1) {
      throw new IllegalStateException(
          test + " has or inherits both @WithBarnabas and @EmbeddedBarnabas: remove one");
    }
    return found.stream().findFirst();
  }

  private static Properties settings(EmbeddedBarnabas wanted, UnaryOperator<String> placeholders) {
    Properties properties = new Properties();
    String location = placeholders.apply(wanted.brokerPropertiesLocation());
    try {
      if (!location.isBlank()) {
        try (InputStream file = resource(location).openStream()) {
          properties.load(file);
        }
        properties.replaceAll((name, value) -> placeholders.apply((String) value));
      }
      for (String line : wanted.brokerProperties()) {
        properties.load(new StringReader(placeholders.apply(line)));
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "brokerPropertiesLocation " + location + " can't be read: " + e.getMessage(), e);
    }
    return properties;
  }

  /**
   * Returns the requested ports and removes them from the settings. A fixed port is honored: the
   * application may have hard-coded it, and would otherwise connect to whatever else listens there.
   */
  private static int[] takePorts(EmbeddedBarnabas wanted, Properties settings) {
    String older = settings.getProperty("port", "0");
    settings.remove("port");
    Matcher listener = LOCAL_LISTENER.matcher(settings.getProperty("listeners", ""));
    String port = listener.matches() ? listener.group(1) : older.strip();
    if (listener.matches()) {
      settings.remove("advertised.listeners", settings.remove("listeners"));
    }
    int[] ports = port.equals("0") ? wanted.ports() : new int[] {Integer.parseInt(port)};
    if (ports.length != wanted.count() && Arrays.stream(ports).anyMatch(it -> it != 0)) {
      throw new IllegalArgumentException(
          "give a port for each of the " + wanted.count() + " nodes in ports, or none");
    }
    return ports;
  }

  private static URL resource(String location) throws IOException {
    if (location.startsWith("file:")) {
      return URI.create(location.replace('\\', '/').replace(" ", "%20")).toURL();
    }
    URL found =
        Thread.currentThread()
            .getContextClassLoader()
            .getResource(location.replaceFirst("^(classpath:)?/?", ""));
    if (found == null) {
      throw new IOException("it is not on the class path");
    }
    return found;
  }

  /** The properties by which an application finds the cluster. */
  Map<String, String> properties() {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("spring.kafka.bootstrap-servers", cluster.bootstrapServers());
    properties.put("spring.embedded.kafka.brokers", cluster.bootstrapServers());
    if (cluster.hasSchemaRegistry()) {
      String urls = cluster.schemaRegistryUrl();
      properties.put("spring.kafka.properties.schema.registry.url", urls);
      // Spring Cloud's client has used both property names. It accepts only one URL, and the same
      // may be true of the application's own client.
      String first = urls.split(",", 2)[0];
      properties.put("spring.cloud.schema-registry-client.endpoint", first);
      properties.put("spring.cloud.stream.schema-registry-client.endpoint", first);
      properties.put("barnabas.schema-registry.url", first);
    }
    if (wanted instanceof EmbeddedBarnabas embedded) {
      properties.put(embedded.bootstrapServersProperty(), cluster.bootstrapServers());
      properties.put(System.getProperty(BROKER_LIST_PROPERTY, ""), cluster.bootstrapServers());
      properties.put(
          embedded.schemaRegistryProperty(), cluster.schemaRegistryUrl().split(",", 2)[0]);
      if (embedded.httpProxy()) {
        properties.put("barnabas.http-proxy.url", cluster.httpProxyUrl());
      }
    }
    properties.remove("");
    return properties;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
