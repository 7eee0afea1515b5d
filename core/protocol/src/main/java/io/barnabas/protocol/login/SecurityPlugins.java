package io.barnabas.protocol.login;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rejects security settings that name an unavailable class, because ignoring them could admit
 * clients that the class would reject. Some may still be set in a broker's properties file, and are
 * then loaded as plugins. Kafka's built-in class names map to built-in behaviour.
 */
public final class SecurityPlugins {
  private static final String KAFKA = "org.apache.kafka.common.security.";

  private static final Map<String, List<String>> BUILT_IN =
      Map.ofEntries(
          row(
              "principal.builder.class",
              "authenticator.DefaultKafkaPrincipalBuilder",
              "auth.DefaultPrincipalBuilder"),
          row(
              "sasl.server.callback.handler.class",
              "plain.internals.PlainServerCallbackHandler",
              "scram.internals.ScramServerCallbackHandler",
              "authenticator.SaslServerCallbackHandler",
              "oauthbearer.OAuthBearerValidatorCallbackHandler",
              "oauthbearer.secured.OAuthBearerValidatorCallbackHandler"),
          row(
              "sasl.client.callback.handler.class",
              "authenticator.SaslClientCallbackHandler",
              "kerberos.KerberosClientCallbackHandler",
              "oauthbearer.internals.OAuthBearerSaslClientCallbackHandler"),
          row(
              "sasl.login.callback.handler.class",
              "authenticator.AbstractLogin$DefaultLoginCallbackHandler",
              "oauthbearer.OAuthBearerLoginCallbackHandler",
              "oauthbearer.secured.OAuthBearerLoginCallbackHandler",
              "oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler"),
          row(
              "sasl.login.class",
              "authenticator.DefaultLogin",
              "kerberos.KerberosLogin",
              "oauthbearer.internals.OAuthBearerRefreshingLogin"),
          row(
              "sasl.oauthbearer.jwt.validator.class",
              "oauthbearer.DefaultJwtValidator",
              "oauthbearer.BrokerJwtValidator",
              "oauthbearer.ClientJwtValidator"),
          row(
              "sasl.oauthbearer.jwt.retriever.class",
              "oauthbearer.DefaultJwtRetriever",
              "oauthbearer.ClientCredentialsJwtRetriever",
              "oauthbearer.FileJwtRetriever"),
          row(
              "ssl.engine.factory.class",
              "ssl.DefaultSslEngineFactory",
              "ssl.CommonNameLoggingSslEngineFactory"),
          row("create.topic.policy.class.name"),
          row("alter.config.policy.class.name"),
          row("client.quota.callback.class"),
          row("security.providers"),
          row("sasl.oauthbearer.assertion.file"),
          row("sasl.oauthbearer.assertion.private.key.file"),
          row("sasl.oauthbearer.assertion.template.file"),
          row("sasl.oauthbearer.assertion.claim.aud"),
          row("sasl.oauthbearer.assertion.claim.iss"),
          row("sasl.oauthbearer.assertion.claim.sub"));

  private static final List<String> LOGIN_MODULES =
      List.of(
          KAFKA + "plain.PlainLoginModule",
          KAFKA + "scram.ScramLoginModule",
          KAFKA + "oauthbearer.OAuthBearerLoginModule",
          "com.sun.security.auth.module.Krb5LoginModule");

  private SecurityPlugins() {}

  private static Map.Entry<String, List<String>> row(String setting, String... classes) {
    return Map.entry(setting, Arrays.stream(classes).map(name -> KAFKA + name).toList());
  }

  /**
   * Returns why a broker setting is rejected, if it is. The name may have a listener and mechanism
   * prefix.
   */
  public static Optional<String> refusal(String name, @Nullable String value) {
    if (value == null || value.isBlank()) {
      return Optional.empty();
    }
    return BUILT_IN.entrySet().stream()
        .filter(row -> isNameOf(row.getKey(), name) && !row.getValue().contains(value.strip()))
        .findAny()
        .map(
            row ->
                "Unsupported value %s for configuration %s: no plugin is loaded by this name (docs/plugins.md). Remove the setting%s"
                    .formatted(
                        value.strip(),
                        name,
                        row.getValue().isEmpty() ? "" : ", or use one of " + row.getValue()));
  }

  private static boolean isNameOf(String setting, String name) {
    return name.equals(setting)
        || (name.startsWith("listener.name.") && name.endsWith("." + setting));
  }

  /**
   * Returns the first reason to reject any of a client's settings that start with {@code prefix}.
   */
  public static Optional<String> refusalAmong(
      String prefix, Function<String, @Nullable String> settings) {
    return BUILT_IN.keySet().stream()
        .filter(name -> name.startsWith(prefix) || name.equals("security.providers"))
        .sorted()
        .flatMap(name -> refusal(name, settings.apply(name)).stream())
        .findFirst();
  }

  /** Whether a login module is Kafka's or the JDK's, with its package or without. */
  public static boolean isBuiltIn(JaasText.Entry entry) {
    return LOGIN_MODULES.stream()
        .anyMatch(known -> ("." + known).endsWith("." + entry.className()));
  }
}
