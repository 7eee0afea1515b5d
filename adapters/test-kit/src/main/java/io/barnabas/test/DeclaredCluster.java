package io.barnabas.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.net.URL;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.UnaryOperator;

/**
 * A cluster that runs as a {@link WithBarnabas} says.
 *
 * @param topics the annotation's, and those that were added through Spring's interface
 */
record DeclaredCluster(WithBarnabas wanted, TestCluster cluster, Set<String> topics)
    implements AutoCloseable {
  static final WithBarnabas DEFAULT = Plain.class.getAnnotation(WithBarnabas.class);

  /** By name, since an application need not have spring-kafka-test. */
  static final String SPRING_BROKER = "org.springframework.kafka.test.EmbeddedKafkaBroker";

  @WithBarnabas
  private interface Plain {}

  /**
   * Starts it.
   *
   * @param builder has the defaults
   * @param placeholders resolves those in a text
   */
  static DeclaredCluster start(
      WithBarnabas wanted, TestCluster.Builder builder, UnaryOperator<String> placeholders) {
    if (wanted.nodes() != 1 && wanted.count() != 1 && wanted.nodes() != wanted.count()) {
      throw new IllegalArgumentException("nodes and count mean the same: give only one");
    }
    builder.nodes(wanted.nodes() == 1 ? wanted.count() : wanted.nodes());
    Set<String> topics = new CopyOnWriteArraySet<>();
    Arrays.stream(wanted.topics()).map(placeholders).forEach(topics::add);
    topics.forEach(topic -> builder.topic(topic, wanted.partitions()));
    settings(wanted, placeholders).forEach(builder::setting);
    if (wanted.schemaRegistry() || !wanted.schemaRegistryProperty().isEmpty()) {
      builder.schemaRegistry();
    }
    if (wanted.httpProxy()) {
      builder.httpProxy();
    }
    return new DeclaredCluster(wanted, builder.start(), topics);
  }

  private static Map<String, String> settings(
      WithBarnabas wanted, UnaryOperator<String> placeholders) {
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
    Map<String, String> settings = new LinkedHashMap<>();
    properties.forEach((name, value) -> settings.put((String) name, ((String) value).strip()));
    for (String setting : wanted.settings()) {
      String[] parts = placeholders.apply(setting).split("=", 2);
      if (parts.length < 2) {
        throw new IllegalArgumentException("write the setting '" + setting + "' as name=value");
      }
      settings.put(parts[0].strip(), parts[1].strip());
    }
    return settings;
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
    properties.put(wanted.bootstrapServersProperty(), cluster.bootstrapServers());
    if (cluster.hasSchemaRegistry()) {
      String urls = cluster.schemaRegistryUrl();
      properties.put("spring.kafka.properties.schema.registry.url", urls);
      // Spring Cloud's client has had both names. It takes one URL, as an application's own may.
      String first = urls.split(",", 2)[0];
      properties.put("spring.cloud.schema-registry-client.endpoint", first);
      properties.put("spring.cloud.stream.schema-registry-client.endpoint", first);
      properties.put("barnabas.schema-registry.url", first);
      properties.put(wanted.schemaRegistryProperty(), first);
    }
    if (wanted.httpProxy()) {
      properties.put("barnabas.http-proxy.url", cluster.httpProxyUrl());
    }
    properties.remove("");
    return properties;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
