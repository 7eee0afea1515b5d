package io.barnabas.client;

import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.ClientSecurity;
import io.barnabas.security.login.InvalidLoginException;
import io.barnabas.security.tls.InvalidTlsException;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Holds the settings that every kind of client needs.
 *
 * <pre>{@code
 * ClientConfig config = ClientConfig.of("localhost:9092", "my-tool");
 * }</pre>
 *
 * @param bootstrapServers asked in turn until one answers; they tell the other brokers
 * @param clientId the name brokers see
 * @param requestTimeoutMs how long an answer may take
 * @param retryBackoffMs pause before an attempt is repeated
 * @param maxRetryBackoffMs what it may grow to
 * @param patienceMs how long attempts are repeated that may yet succeed
 * @param bootstrapPatienceMs how long to wait for a broker that starts, or a topic being created
 * @param security how connections are encrypted and logged in
 */
public record ClientConfig(
    List<BrokerAddress> bootstrapServers,
    String clientId,
    int requestTimeoutMs,
    int retryBackoffMs,
    int maxRetryBackoffMs,
    int patienceMs,
    int bootstrapPatienceMs,
    ClientSecurity security) {

  public static ClientConfig of(String bootstrapServers, String clientId) {
    return from(ClientProperties.of("bootstrap.servers", bootstrapServers), clientId);
  }

  /**
   * From properties with Kafka's names.
   *
   * @throws ClientException if one has a bad value or asks for what is not there
   */
  public static ClientConfig from(ClientProperties properties, String defaultClientId) {
    int retryBackoffMs = properties.number("retry.backoff.ms", 100);
    return new ClientConfig(
        BrokerAddress.parseList(properties.text("bootstrap.servers", "")),
        properties.text("client.id", defaultClientId),
        properties.number("request.timeout.ms", 30_000),
        retryBackoffMs,
        Math.max(retryBackoffMs, properties.number("retry.backoff.max.ms", 1_000)),
        properties.number("default.api.timeout.ms", 60_000),
        properties.number("bootstrap.patience.ms", 3_000),
        security(properties));
  }

  /** As {@link #from}, and logs which of Kafka's settings are set but have no effect here. */
  public static ClientConfig forApplication(ClientProperties properties) {
    List<String> idle = KnownSettings.withoutEffect(properties);
    if (!idle.isEmpty()) {
      LoggerFactory.getLogger(ClientConfig.class)
          .info("These settings have no effect in this client: {}", idle);
    }
    return from(properties, "barnabas");
  }

  /** The same, but for how connections are encrypted and logged in. */
  public ClientConfig with(ClientSecurity other) {
    return new ClientConfig(
        bootstrapServers,
        clientId,
        requestTimeoutMs,
        retryBackoffMs,
        maxRetryBackoffMs,
        patienceMs,
        bootstrapPatienceMs,
        other);
  }

  private static ClientSecurity security(ClientProperties properties) {
    try {
      return ClientSecurity.withPlugins(properties.resolvedValues());
    } catch (InvalidLoginException | InvalidTlsException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }
}
