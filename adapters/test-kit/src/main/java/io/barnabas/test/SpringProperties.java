package io.barnabas.test;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.test.context.support.TestPropertySourceUtils;

/**
 * Points a Spring environment to a cluster. Setting the usual properties is not enough: an override
 * for the producer, a binder or a custom client would still point to a real broker.
 */
record SpringProperties(ConfigurableEnvironment environment, DeclaredCluster declared) {
  private static final String PROPERTIES = "barnabas";

  /** Spring Boot treats a property source with this name suffix as environment variables. */
  private static final String VARIABLES = "barnabas-systemEnvironment";

  private static final String DYNAMIC = "Dynamic Test Properties";

  /** These patterns match a property name in lower case and without punctuation. */
  private static final Pattern BROKERS =
      Pattern.compile(".*(bootstrapservers?|kafka.*(binderbrokers|bootstrapaddress(es)?))\\d*");

  private static final Pattern REGISTRY =
      Pattern.compile(".*schemaregistry(urls?|clientendpoint)\\d*");

  private static final String LOCAL = "(localhost|127\\.0\\.0\\.1|\\[::1])";

  /** Compose files map Kafka's port to 19092 or 29092. */
  private static final Pattern USUAL_BROKER =
      Pattern.compile("(?i)(PLAINTEXT://)?" + LOCAL + ":\\d?9092(,.*)?");

  private static final Pattern USUAL_REGISTRY = Pattern.compile("(?i)http://" + LOCAL + ":8081/?");
  private static final Pattern INDEXED = Pattern.compile(".*(\\[\\d+]|_\\d+_?)");

  /**
   * Gives the cluster's addresses precedence over all sources except
   * {@code @DynamicPropertySource}.
   */
  void apply() {
    MutablePropertySources sources = environment.getPropertySources();
    sources.remove(PROPERTIES);
    sources.remove(VARIABLES);
    Map<String, Object> properties = new HashMap<>(declared.properties());
    Map<String, Object> variables = new HashMap<>();
    Set<String> seen = new HashSet<>();
    for (PropertySource<?> source : sources) {
      if (source instanceof EnumerablePropertySource<?> listed
          && !source.getName().equals(DYNAMIC)) {
        for (String name : listed.getPropertyNames()) {
          if (isOfAnotherTest(source, name)
              || !seen.add(plain(name))
              || !(source.getProperty(name) instanceof CharSequence text)) {
            continue;
          }
          String value = resolved(name, text.toString());
          if (isDeliberate(source, value)) {
            // Copy the value into our source, which outranks the system properties of a running
            // test.
            properties.replaceAll(
                (ours, address) -> plain(ours).equals(plain(name)) ? value : address);
          } else {
            redirect(
                name,
                value,
                source instanceof SystemEnvironmentPropertySource ? variables : properties);
          }
        }
      }
    }
    sources.addFirst(new SystemEnvironmentPropertySource(VARIABLES, variables));
    sources.addFirst(new MapPropertySource(PROPERTIES, properties));
    Optional.ofNullable(sources.get(DYNAMIC)).ifPresent(sources::addFirst);
  }

  private static boolean isOfAnotherTest(PropertySource<?> source, String name) {
    return source.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)
        && SystemProperties.isSet(name);
  }

  /**
   * Whether to keep a value: it comes from the test's own annotations, or selects Confluent's
   * in-memory mock registry.
   */
  private static boolean isDeliberate(PropertySource<?> source, String value) {
    return value.startsWith("mock://")
        || (source.getName().equals(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME)
            && !value.contains("${")
            && !USUAL_BROKER.matcher(value).matches()
            && !USUAL_REGISTRY.matcher(value).matches());
  }

  private void redirect(String name, String value, Map<String, Object> into) {
    String plain = plain(name);
    String addresses;
    if (BROKERS.matcher(plain).matches()
        || USUAL_BROKER.matcher(value).matches()
        || (plain.endsWith("kafkabrokers") && value.matches(".*:\\d+}?"))) {
      addresses = declared.cluster().bootstrapServers();
    } else if (REGISTRY.matcher(plain).matches()
        || (plain.endsWith("schemaregistry") && value.startsWith("http"))
        || (plain.contains("registry") && USUAL_REGISTRY.matcher(value).matches())) {
      addresses = declared.cluster().schemaRegistryUrl();
    } else {
      return;
    }
    // A list element takes a single address. So does a registry URL, except in Confluent's client.
    boolean takesOne =
        INDEXED.matcher(name).matches()
            || (addresses.startsWith("http") && !name.contains("schema.registry.url"));
    into.put(name, takesOne ? addresses.split(",", 2)[0] : addresses);
  }

  /**
   * Resolves placeholders only in values that may be relevant. Resolving others could call a
   * supplier that is not ready.
   */
  private String resolved(String name, String text) {
    boolean mayMatter =
        REGISTRY.matcher(plain(name)).matches() || text.contains("9092") || text.contains(":8081");
    return (mayMatter ? environment.resolvePlaceholders(text) : text).strip();
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
