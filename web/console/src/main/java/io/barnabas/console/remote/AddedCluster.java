package io.barnabas.console.remote;

import io.barnabas.client.ClientProperties;
import io.barnabas.console.registry.RegistrySource;
import io.barnabas.console.web.BadRequestException;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster that a visitor has added.
 *
 * @param settings lines of a client's properties file
 */
public record AddedCluster(String name, String servers, String settings) {
  private static final String REGISTRY = "schema.registry.url";

  /** None of these has this machine read a file, or use credentials of its own. */
  private static final List<String> ALLOWED =
      List.of(
          "security.protocol",
          "sasl.mechanism",
          "sasl.jaas.config",
          "ssl.truststore.type",
          "ssl.truststore.certificates",
          "ssl.keystore.type",
          "ssl.keystore.certificate.chain",
          "ssl.keystore.key",
          "ssl.key.password",
          "ssl.endpoint.identification.algorithm",
          REGISTRY);

  public AddedCluster {
    if (name == null || servers == null || settings == null) {
      throw new BadRequestException("a cluster has a name, servers and settings");
    }
  }

  /**
   * How it is reached.
   *
   * @throws BadRequestException if it has settings that are not for visitors
   */
  public ClusterAddress address() {
    Map<String, String> values = parsed();
    values.remove("bootstrap.servers");
    for (String setting : values.keySet()) {
      if (!ALLOWED.contains(setting)) {
        throw new BadRequestException(
            setting + " can't be set here; these can: " + String.join(", ", ALLOWED));
      }
    }
    boolean hasOwnPassword =
        values.containsKey("sasl.jaas.config")
            && values.getOrDefault("sasl.mechanism", "").matches("PLAIN|SCRAM-SHA-\\d+");
    if (values.getOrDefault("security.protocol", "").toUpperCase(Locale.ROOT).contains("SASL")
        && !hasOwnPassword) {
      throw new BadRequestException(
          "a login needs sasl.jaas.config, and PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 as sasl.mechanism");
    }
    var _ = registry();
    values.remove(REGISTRY);
    return new ClusterAddress(name, servers, () -> servers, new ClientProperties(values));
  }

  /**
   * Its schema registry, if the settings name one.
   *
   * @throws BadRequestException if that is no URL
   */
  public Optional<RegistrySource> registry() {
    String url = parsed().getOrDefault(REGISTRY, "");
    try {
      return url.isBlank() ? Optional.empty() : Optional.of(RegistrySource.Outside.parse(url));
    } catch (IllegalArgumentException e) {
      throw new BadRequestException(REGISTRY + ": " + e.getMessage());
    }
  }

  private Map<String, String> parsed() {
    try {
      return new HashMap<>(ClientProperties.read(new StringReader(settings)).values());
    } catch (IOException | IllegalArgumentException e) {
      throw new BadRequestException("the settings are not in properties format: " + e.getMessage());
    }
  }

  /** Not the settings, which have passwords. */
  @Override
  public String toString() {
    return name + " at " + servers;
  }
}
