package io.barnabas.plugin;

import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.ServerExchange;
import io.barnabas.protocol.login.TokenVerifier;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.SaslInternalConfigs;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredJws;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.jspecify.annotations.Nullable;

/** Makes the SASL servers that plugins see. Principal builders cast them to Kafka's classes. */
final class SaslServers {
  static final String BEARER = "OAUTHBEARER";
  static final String EXPIRY =
      SaslInternalConfigs.CREDENTIAL_LIFETIME_MS_SASL_NEGOTIATED_PROPERTY_KEY;

  private SaslServers() {}

  /** Kafka's OAUTHBEARER server takes only this kind of handler. */
  interface Callbacks extends AuthenticateCallbackHandler {
    @Override
    default void configure(
        Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {}

    @Override
    default void close() {}
  }

  static SaslServer of(String mechanism, Callbacks handler) throws NoSuchAlgorithmException {
    return switch (mechanism) {
      case "PLAIN" -> new PlainSaslServer(handler);
      case BEARER -> new OAuthBearerSaslServer(handler);
      default -> new ScramSaslServer(ScramMechanism.forMechanismName(mechanism), Map.of(), handler);
    };
  }

  /** Returns a server that checks credentials with the broker's built-in mechanism. */
  static SaslServer of(String mechanism, ServerExchange builtIn, TokenVerifier tokens) {
    return mechanism.equals(BEARER)
        ? new OAuthBearerSaslServer((Callbacks) callbacks -> validate(callbacks[0], tokens))
        : new BuiltIn(mechanism, builtIn);
  }

  static boolean isOfDelegationToken(SaslServer server) {
    return ScramMechanism.isScram(server.getMechanismName())
        && Boolean.parseBoolean(
            (String) server.getNegotiatedProperty(ScramLoginModule.TOKEN_AUTH_CONFIG));
  }

  private static void validate(Callback callback, TokenVerifier tokens) {
    if (callback instanceof OAuthBearerExtensionsValidatorCallback extensions) {
      extensions.inputExtensions().map().keySet().forEach(extensions::valid);
    } else if (callback instanceof OAuthBearerValidatorCallback asked) {
      try {
        String text = asked.tokenValue();
        TokenVerifier.Token token = tokens.verify(text);
        asked.token(
            new BasicOAuthBearerToken(
                text, scopeOf(text), token.expiresAtMs(), token.subject(), null));
      } catch (LoginRefusedException _) {
        asked.error("invalid_token", null, null);
      }
    }
  }

  private static Set<String> scopeOf(String jwt) {
    return switch (OAuthBearerUnsecuredJws.toMap(jwt.split("\\.", -1)[1]).get("scope")) {
      case List<?> all -> all.stream().map(String::valueOf).collect(Collectors.toSet());
      case String text -> Set.copyOf(List.of(text.strip().split(" +", -1)));
      case null, default -> Set.of();
    };
  }

  private record BuiltIn(String mechanism, ServerExchange exchange) implements SaslServer {
    @Override
    public String getMechanismName() {
      return mechanism;
    }

    @Override
    public byte[] evaluateResponse(byte[] response) {
      try {
        return exchange.answer(response);
      } catch (LoginRefusedException e) {
        throw new SaslAuthenticationException(e.getMessage(), e.getCause());
      }
    }

    @Override
    public boolean isComplete() {
      return exchange.principal() != null;
    }

    @Override
    public String getAuthorizationID() {
      return exchange.authorizationId();
    }

    @Override
    public @Nullable Object getNegotiatedProperty(String name) {
      return switch (name) {
        case EXPIRY ->
            exchange.expiresAtMs().isPresent() ? exchange.expiresAtMs().getAsLong() : null;
        case ScramLoginModule.TOKEN_AUTH_CONFIG ->
            Objects.requireNonNull(exchange.principal()).isDelegate() ? "true" : null;
        default -> null;
      };
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) {
      throw new IllegalStateException("no security layer");
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) {
      throw new IllegalStateException("no security layer");
    }

    @Override
    public void dispose() {}
  }
}
