package io.barnabas.plugin;

import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** One login by the SASL client of a plugin's mechanism. Its steps run on the plugin's threads. */
final class SaslClientExchange implements ClientExchange {
  private static final byte[] NONE = {};

  private final Plugin plugin;
  private final Subject subject;
  private final SaslClient client;
  private final String mechanism;
  private final byte[] first;
  private volatile boolean isComplete;

  private SaslClientExchange(Plugin plugin, Subject subject, String mechanism, SaslClient client)
      throws SaslException {
    this.plugin = plugin;
    this.subject = subject;
    this.mechanism = mechanism;
    this.client = client;
    first =
        Objects.requireNonNullElse(
            client.hasInitialResponse() ? client.evaluateChallenge(NONE) : null, NONE);
  }

  static CompletionStage<ClientExchange> begin(
      Plugin plugin,
      Subject subject,
      String mechanism,
      String host,
      Map<String, String> settings,
      CallbackHandler handler) {
    String service = settings.getOrDefault("sasl.kerberos.service.name", "kafka");
    return call(
        plugin,
        subject,
        () -> {
          SaslClient client =
              Sasl.createSaslClient(
                  new String[] {mechanism}, null, service, host, settings, handler);
          if (client == null) {
            throw new SaslException("No login module has registered the mechanism " + mechanism);
          }
          return new SaslClientExchange(plugin, subject, mechanism, client);
        });
  }

  /**
   * Keeps the message of a plugin's SaslException, which tells the operator why authentication
   * failed.
   */
  private static <T> CompletionStage<T> call(Plugin plugin, Subject subject, Callable<T> work) {
    return plugin
        .<CompletionStage<T>>call(
            Runnable::run,
            () ->
                Subject.callAs(
                    subject,
                    () -> {
                      try {
                        return CompletableFuture.completedStage(work.call());
                      } catch (SaslException e) {
                        String why =
                            e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause());
                        return CompletableFuture.failedStage(new LoginRefusedException(why, e));
                      }
                    }))
        .thenCompose(it -> it);
  }

  @Override
  public String mechanism() {
    return mechanism;
  }

  @Override
  public byte[] first() {
    return first;
  }

  @Override
  public byte[] answer(byte[] token) throws LoginRefusedException {
    throw new LoginRefusedException("A plugin must not be run on a shard");
  }

  /**
   * A SaslClient can be complete and still have a final token to send, which the server confirms.
   */
  @Override
  public CompletionStage<byte[]> answerLater(byte[] token) {
    return call(
        plugin,
        subject,
        () -> {
          byte[] next = client.isComplete() ? null : client.evaluateChallenge(token);
          isComplete = next == null && client.isComplete();
          if (isComplete) {
            client.dispose();
          }
          return Objects.requireNonNullElse(next, NONE);
        });
  }

  @Override
  public boolean isComplete() {
    return isComplete;
  }
}
