package io.barnabas.security.tls;

import io.barnabas.protocol.login.SecurityPlugins;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds Kafka's {@code ssl.*} settings of one listener or client.
 *
 * @param keys who this side is
 * @param trusted whom it trusts
 * @param clientAuth whether clients show a certificate
 * @param protocols versions of TLS
 * @param cipherSuites empty for the usual ones
 * @param checksHost whether a client compares the server's name with its certificate
 */
public record TlsSettings(
    StoreSettings keys,
    StoreSettings trusted,
    ClientCertificate clientAuth,
    List<String> protocols,
    List<String> cipherSuites,
    boolean checksHost,
    Algorithms algorithms) {

  /** The JDK's names for the parts of an SSLContext; null for its own choice. */
  public record Algorithms(
      String protocol,
      @Nullable String provider,
      String keyManager,
      String trustManager,
      @Nullable String secureRandom) {
    static Algorithms from(Function<String, @Nullable String> values) {
      Function<String, Optional<String>> set =
          name -> Optional.ofNullable(values.apply(name)).filter(text -> !text.isEmpty());
      return new Algorithms(
          set.apply("ssl.protocol").orElse("TLSv1.3"),
          set.apply("ssl.provider").orElse(null),
          set.apply("ssl.keymanager.algorithm").orElse("SunX509"),
          set.apply("ssl.trustmanager.algorithm").orElse("PKIX"),
          set.apply("ssl.secure.random.implementation").orElse(null));
    }
  }

  /** Whether clients show a certificate. */
  public enum ClientCertificate {
    NONE,
    REQUESTED,
    REQUIRED
  }

  /**
   * Reads the settings.
   *
   * @param texts the text of a name, null where none is set
   */
  public static TlsSettings from(Function<String, @Nullable String> texts) {
    Function<String, @Nullable String> values =
        name -> Optional.ofNullable(texts.apply(name)).map(String::trim).orElse(null);
    Optional<String> refusal = SecurityPlugins.refusalAmong("ssl.", values);
    if (refusal.isPresent()) {
      throw new InvalidTlsException(refusal.get());
    }
    return new TlsSettings(
        new StoreSettings(
            type(values.apply("ssl.keystore.type")),
            values.apply("ssl.keystore.location"),
            values.apply("ssl.keystore.password"),
            values.apply("ssl.key.password"),
            values.apply("ssl.keystore.key"),
            values.apply("ssl.keystore.certificate.chain")),
        new StoreSettings(
            type(values.apply("ssl.truststore.type")),
            values.apply("ssl.truststore.location"),
            values.apply("ssl.truststore.password"),
            null,
            null,
            values.apply("ssl.truststore.certificates")),
        clientAuth(values.apply("ssl.client.auth")),
        list(values.apply("ssl.enabled.protocols"), List.of("TLSv1.2", "TLSv1.3")),
        list(values.apply("ssl.cipher.suites"), List.of()),
        !"".equals(values.apply("ssl.endpoint.identification.algorithm")),
        Algorithms.from(values));
  }

  private static String type(@Nullable String type) {
    return type == null ? "JKS" : type.toUpperCase(Locale.ROOT);
  }

  private static ClientCertificate clientAuth(@Nullable String text) {
    try {
      return text == null
          ? ClientCertificate.NONE
          : ClientCertificate.valueOf(text.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new InvalidTlsException(
          "Invalid value "
              + text
              + " for configuration ssl.client.auth: use required, requested or none");
    }
  }

  private static List<String> list(@Nullable String text, List<String> otherwise) {
    return text == null || text.isBlank()
        ? otherwise
        : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
  }
}
