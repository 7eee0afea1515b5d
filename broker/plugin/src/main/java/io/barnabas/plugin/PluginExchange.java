package io.barnabas.plugin;

import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.ServerExchange;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.jspecify.annotations.Nullable;

/** One SASL authentication in which a plugin takes part. Its steps run one at a time. */
public final class PluginExchange implements ServerExchange {
  private final Plugin plugin;
  private final Callable<SaslServer> servers;
  private final Function<SaslServer, Principal> naming;
  private final boolean endsSilently;
  private @Nullable SaslServer server;
  private @Nullable Principal principal;
  private OptionalLong expiresAtMs = OptionalLong.empty();

  /** The outcome of one token. */
  @FunctionalInterface
  public interface Step {
    byte[] answer() throws LoginRefusedException;
  }

  PluginExchange(
      Plugin plugin,
      Callable<SaslServer> servers,
      Function<SaslServer, Principal> naming,
      boolean endsSilently) {
    this.plugin = plugin;
    this.servers = servers;
    this.naming = naming;
    this.endsSilently = endsSilently;
  }

  /**
   * Fails with {@link RefusedException} if the plugin itself fails, which does not mean that the
   * credentials are wrong.
   */
  public CompletionStage<Step> evaluate(byte[] token, Executor back) {
    return plugin.call(back, () -> step(token));
  }

  /** Blocks, so a shard must call {@link #evaluate} instead. */
  @Override
  public byte[] answer(byte[] token) throws LoginRefusedException {
    return Plugins.await(evaluate(token, Runnable::run)).answer();
  }

  private Step step(byte[] token) throws Exception {
    if (server == null) {
      server = servers.call();
    }
    String mechanism = server.getMechanismName();
    try {
      byte[] answer = server.evaluateResponse(token);
      if (server.isComplete()) {
        if (server.getNegotiatedProperty(SaslServers.EXPIRY) instanceof Long endMs) {
          expiresAtMs = OptionalLong.of(endMs);
        }
        principal = naming.apply(server);
      }
      return () -> answer;
    } catch (SaslAuthenticationException e) {
      return () -> {
        throw new LoginRefusedException(
            String.valueOf(e.getMessage()), Objects.requireNonNullElse(e.getCause(), e));
      };
    } catch (SaslException e) {
      return () -> {
        throw LoginRefusedException.ofMechanism(mechanism, String.valueOf(e.getMessage()));
      };
    }
  }

  @Override
  public @Nullable Principal principal() {
    return principal;
  }

  @Override
  public OptionalLong expiresAtMs() {
    return expiresAtMs;
  }

  @Override
  public boolean endsSilently() {
    return endsSilently;
  }
}
