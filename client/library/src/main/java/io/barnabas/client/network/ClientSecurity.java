package io.barnabas.client.network;

import io.barnabas.environment.Transport;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.LoginTransport;
import io.barnabas.protocol.login.SecurityPlugins;
import io.barnabas.security.login.ClientCredentials;
import io.barnabas.security.login.InvalidLoginException;
import io.barnabas.security.login.JaasFile;
import io.barnabas.security.login.LoginPlugins;
import io.barnabas.security.tls.TlsCapableTransport;
import io.barnabas.security.tls.TlsSettings;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says how a client reaches brokers, by the settings that Kafka's clients have.
 *
 * <pre>{@code
 * Map<String, String> settings = Map.of("security.protocol", "SSL");
 * ClientSecurity security = ClientSecurity.from(settings::get);
 * }</pre>
 *
 * @param tls empty for plaintext
 * @param credentials empty where nobody logs in
 * @param acceptsPlaintext whether a broker that has no TLS yet is used without any security
 */
public record ClientSecurity(
    Optional<TlsSettings> tls, Optional<ClientLogins> credentials, boolean acceptsPlaintext) {
  public static final ClientSecurity NONE = new ClientSecurity(Optional.empty(), Optional.empty());

  public ClientSecurity(Optional<TlsSettings> tls, Optional<ClientLogins> credentials) {
    this(tls, credentials, false);
  }

  /**
   * Reads {@code security.protocol} and what it needs.
   *
   * @param values the text of a name, null where none is set
   * @throws InvalidLoginException if a value can't be used
   */
  public static ClientSecurity from(Function<String, @Nullable String> values) {
    return from(values, null);
  }

  /**
   * As {@link #from}, and loads the login classes that the settings name, where there are plugins.
   * So they must come from whoever runs this process.
   */
  public static ClientSecurity withPlugins(Map<String, String> settings) {
    return from(settings::get, settings);
  }

  private static ClientSecurity from(
      Function<String, @Nullable String> values, @Nullable Map<String, String> trusted) {
    String protocol = values.apply("security.protocol");
    return switch (protocol == null ? "PLAINTEXT" : protocol.toUpperCase(Locale.ROOT)) {
      case "PLAINTEXT" -> NONE;
      case "SSL" -> new ClientSecurity(Optional.of(TlsSettings.from(values)), Optional.empty());
      case "SASL_PLAINTEXT" ->
          new ClientSecurity(Optional.empty(), Optional.of(credentials(values, trusted)));
      case "SASL_SSL" ->
          new ClientSecurity(
              Optional.of(TlsSettings.from(values)), Optional.of(credentials(values, trusted)));
      default ->
          throw new InvalidLoginException(
              "Invalid value "
                  + protocol
                  + " for configuration security.protocol: use PLAINTEXT, SSL, SASL_PLAINTEXT or"
                  + " SASL_SSL");
    };
  }

  private static ClientLogins credentials(
      Function<String, @Nullable String> values, @Nullable Map<String, String> trusted) {
    String mechanism = Objects.requireNonNullElse(values.apply("sasl.mechanism"), "GSSAPI");
    String text = values.apply("sasl.jaas.config");
    JaasText.Entry entry =
        text != null
            ? ClientCredentials.parse(text)
            : JaasFile.context("KafkaClient").stream()
                .findFirst()
                .orElseThrow(
                    () ->
                        new InvalidLoginException(
                            "SASL needs credentials: set sasl.jaas.config, or name a file with"
                                + " -Djava.security.auth.login.config in KAFKA_OPTS"));
    boolean namesPlugin =
        Stream.of(LoginPlugins.CLIENT_HANDLER, LoginPlugins.LOGIN_HANDLER)
            .anyMatch(it -> SecurityPlugins.refusal(it, values.apply(it)).isPresent());
    if (trusted != null && namesPlugin) {
      for (LoginPlugins plugins :
          ServiceLoader.load(LoginPlugins.class, LoginPlugins.class.getClassLoader())) {
        return plugins.open(mechanism, entry, trusted);
      }
    }
    return ClientCredentials.of(mechanism, entry, values);
  }

  /** A transport that does all this on the connections it opens. */
  public Transport over(TlsCapableTransport plain, String clientId) {
    Transport encrypted =
        tls.<Transport>map(settings -> plain.withTls(() -> settings)).orElse(plain);
    return credentials
        .<Transport>map(
            known ->
                new LoginTransport(
                    encrypted,
                    clientId,
                    known,
                    Optional.<Transport>of(plain).filter(it -> acceptsPlaintext)))
        .orElse(encrypted);
  }
}
