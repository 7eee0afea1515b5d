package io.barnabas.conformance.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporterProvider;

/**
 * A fictional company's plugins, one of each kind. They log their calls to the file set by {@code
 * acme.log}.
 */
public final class Acme {
  private Acme() {}

  /**
   * Base class that logs calls. Special names in a call make it misbehave, for example by hanging.
   */
  public abstract static class Noting {
    private Path log;

    public void configure(Map<String, ?> configs) {
      log = Path.of((String) configs.get("acme.log"));
    }

    public void close() {}

    void note(Object... words) {
      String line = Stream.of(words).map(String::valueOf).collect(Collectors.joining(" "));
      try {
        Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        if (line.contains("hang-" + words[0])) {
          new CountDownLatch(1).await();
        }
        if (line.contains("uneven")) {
          Thread.sleep(ThreadLocalRandom.current().nextInt(3));
        }
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
      if (line.contains("throw-" + words[0])) {
        throw new IllegalStateException("as asked");
      }
    }
  }

  public static final class Vault extends Noting implements ConfigProvider {
    @Override
    public ConfigData get(String path) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
      note("vault", path, new TreeSet<>(keys));
      return new ConfigData(Map.of("partitions", "2", "protocol", "SASL_PLAINTEXT"));
    }
  }

  /** Provides the text or length of a resource on the system class path. */
  public static final class Shelf implements ConfigProvider {
    @Override
    public ConfigData get(String path) {
      try (var in = ClassLoader.getSystemResource(path).openStream()) {
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        return new ConfigData(Map.of("text", text, "length", "" + text.length()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
      return get(path);
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
  }

  /**
   * Accepts the user name plus the JAAS option {@code suffix} as a password, and "badge-" plus the
   * user name as a token.
   */
  public static final class Directory extends Noting implements AuthenticateCallbackHandler {
    private String mechanism;
    private Object suffix;

    @Override
    public void configure(Map<String, ?> configs, String name, List<AppConfigurationEntry> jaas) {
      configure(configs);
      mechanism = name;
      suffix = jaas.getFirst().getOptions().get("suffix");
      note(
          "configure",
          name,
          jaas.getFirst().getLoginModuleName(),
          (List<?>) configs.get("sasl.enabled.mechanisms"),
          (Integer) configs.get("num.partitions"));
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException {
      String user = callbacks[0] instanceof NameCallback name ? name.getDefaultName() : "";
      Callback last = callbacks[callbacks.length - 1];
      note("login", mechanism, user, last.getClass().getSimpleName());
      switch (last) {
        case PlainAuthenticateCallback it ->
            it.authenticated(new String(it.password()).equals(user + suffix));
        case ScramCredentialCallback it -> it.scramCredential(salted(user + suffix));
        case OAuthBearerValidatorCallback it when it.tokenValue().startsWith("badge-") ->
            it.token(token(it.tokenValue()));
        case OAuthBearerValidatorCallback it -> it.error("invalid_token", null, null);
        default -> {}
      }
    }

    private ScramCredential salted(String password) throws IOException {
      try {
        return new ScramFormatter(ScramMechanism.forMechanismName(mechanism))
            .generateCredential(password, 4096);
      } catch (NoSuchAlgorithmException e) {
        throw new IOException(e);
      }
    }
  }

  private static OAuthBearerToken token(String text) {
    long nowMs = System.currentTimeMillis();
    return new BasicOAuthBearerToken(
        text, Set.of(), nowMs + 3_600_000, text.replace("badge-", ""), nowMs);
  }

  /** Supplies the JAAS option {@code secret} as the token or password. */
  public static final class Wallet implements AuthenticateCallbackHandler {
    private String secret;

    @Override
    public void configure(Map<String, ?> configs, String name, List<AppConfigurationEntry> jaas) {
      secret = (String) jaas.getFirst().getOptions().get("secret");
    }

    @Override
    public void handle(Callback[] callbacks) {
      if (callbacks[0] instanceof OAuthBearerTokenCallback it) {
        it.token(token(secret));
      } else if (callbacks[0] instanceof PasswordCallback it) {
        it.setPassword(secret.toCharArray());
      }
    }

    @Override
    public void close() {}
  }

  /**
   * Gets the password from the callback handler, which Kafka's own password login modules never do.
   */
  public static final class AskingModule extends ScramLoginModule {
    @Override
    public void initialize(
        Subject subject, CallbackHandler handler, Map<String, ?> shared, Map<String, ?> options) {
      PasswordCallback asked = new PasswordCallback("password", false);
      try {
        handler.handle(new Callback[] {asked});
      } catch (IOException | UnsupportedCallbackException e) {
        throw new IllegalStateException(e);
      }
      super.initialize(
          subject,
          handler,
          shared,
          Map.of("username", "node", "password", new String(asked.getPassword())));
    }
  }

  /** A principal with a custom field in addition to its type and name. */
  static final class Employee extends KafkaPrincipal {
    final String door;

    Employee(String name, String door) {
      super("Staff", name);
      this.door = door;
    }
  }

  public static final class Badges extends Noting implements KafkaPrincipalBuilder, Configurable {
    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
      if (context instanceof SaslAuthenticationContext sasl) {
        String user = sasl.server().getAuthorizationID();
        note(
            "build",
            user,
            sasl.server().getClass().getSimpleName(),
            sasl.listenerName(),
            sasl.securityProtocol(),
            sasl.clientAddress());
        return new Employee(user, sasl.server().getMechanismName());
      }
      try {
        return context instanceof SslAuthenticationContext tls
            ? new Employee(tls.session().getPeerPrincipal().getName(), "TLS")
            : new Employee("node", context.listenerName());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public byte[] serialize(KafkaPrincipal principal) {
      return (principal.getName() + "@" + ((Employee) principal).door)
          .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public KafkaPrincipal deserialize(byte[] bytes) {
      String[] parts = new String(bytes, StandardCharsets.UTF_8).split("@", 2);
      return new Employee(parts[0], parts[1]);
    }
  }

  /**
   * Denies names that contain "secret", and treats every ACL as a denial. Only nodes have Create on
   * the cluster.
   */
  public static final class Guard extends Noting implements Authorizer {
    /**
     * Static, because Kafka creates separate authorizer instances for the broker and the
     * controller.
     */
    private static final Set<AclBinding> ACLS = ConcurrentHashMap.newKeySet();

    private Object isReady;

    @Override
    public void configure(Map<String, ?> configs) {
      super.configure(configs);
      isReady = configs.get("acme.ready");
    }

    @Override
    public Map<Endpoint, CompletableFuture<Void>> start(AuthorizerServerInfo server) {
      note("start", server.brokerId(), server.clusterResource().clusterId().length());
      return server.endpoints().stream()
          .collect(
              Collectors.toMap(
                  it -> it,
                  _ ->
                      "never".equals(isReady)
                          ? new CompletableFuture<>()
                          : CompletableFuture.completedFuture(null)));
    }

    @Override
    public List<AuthorizationResult> authorize(
        AuthorizableRequestContext context, List<Action> actions) {
      return actions.stream()
          .map(it -> allows(context, it) ? AuthorizationResult.ALLOWED : AuthorizationResult.DENIED)
          .toList();
    }

    private boolean allows(AuthorizableRequestContext context, Action action) {
      Employee who = (Employee) context.principal();
      if (who.getName().equals("node")) {
        return true;
      }
      String name = action.resourcePattern().name();
      note(
          "authorize",
          who,
          who.door,
          context.clientId(),
          ApiKeys.forId(context.requestType()),
          action.operation(),
          action.resourcePattern().resourceType(),
          name,
          action.logIfAllowed(),
          action.logIfDenied());
      return name.equals("kafka-cluster")
          ? Set.of(AclOperation.ALTER, AclOperation.DESCRIBE).contains(action.operation())
          : !name.contains("secret")
              && ACLS.stream()
                  .noneMatch(
                      it ->
                          it.pattern().name().equals(name)
                              && it.entry().operation() == action.operation());
    }

    @Override
    public List<CompletableFuture<AclCreateResult>> createAcls(
        AuthorizableRequestContext context, List<AclBinding> acls) {
      note("createAcls", context.principal(), acls);
      ACLS.addAll(acls);
      return Collections.nCopies(
          acls.size(), CompletableFuture.completedFuture(AclCreateResult.SUCCESS));
    }

    @Override
    public List<CompletableFuture<AclDeleteResult>> deleteAcls(
        AuthorizableRequestContext context, List<AclBindingFilter> filters) {
      note("deleteAcls", context.principal(), filters);
      return filters.stream()
          .map(
              it ->
                  acls(it).stream()
                      .filter(ACLS::remove)
                      .map(AclDeleteResult.AclBindingDeleteResult::new)
                      .toList())
          .map(it -> CompletableFuture.completedFuture(new AclDeleteResult(it)))
          .toList();
    }

    @Override
    public List<AclBinding> acls(AclBindingFilter filter) {
      return ACLS.stream().filter(filter::matches).toList();
    }
  }

  public static final class Rules extends Noting implements CreateTopicPolicy, AlterConfigPolicy {
    @Override
    public void validate(CreateTopicPolicy.RequestMetadata topic) {
      note(
          "create",
          topic.topic(),
          topic.numPartitions(),
          topic.replicationFactor(),
          topic.replicasAssignments(),
          new TreeMap<>(topic.configs()));
      if (topic.topic().startsWith("ugly")) {
        throw new PolicyViolationException("an ugly name");
      }
    }

    @Override
    public void validate(AlterConfigPolicy.RequestMetadata change) {
      note("alter", change.resource(), new TreeMap<>(change.configs()));
      if ("-1".equals(change.configs().get("retention.ms"))
          && !change.resource().name().startsWith("__")) {
        throw new PolicyViolationException("not for ever");
      }
    }
  }

  public static final class Collector extends Noting
      implements MetricsReporter, ClientTelemetryExporterProvider {
    @Override
    public ClientTelemetryExporter clientTelemetryExporter() {
      return (context, payload) -> {
        var request = context.authorizableRequestContext();
        note(
            "telemetry",
            request.principal(),
            request.clientId(),
            request.listenerName(),
            context.pushIntervalMs(),
            payload.contentType(),
            StandardCharsets.ISO_8859_1
                .decode(payload.data())
                .toString()
                .contains("org.apache.kafka.producer."));
      };
    }

    @Override
    public void init(List<KafkaMetric> metrics) {}

    @Override
    public void metricChange(KafkaMetric metric) {}

    @Override
    public void metricRemoval(KafkaMetric metric) {}
  }
}
