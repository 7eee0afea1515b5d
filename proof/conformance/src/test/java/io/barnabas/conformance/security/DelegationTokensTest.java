package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Has the official client deal with tokens, at Barnabas and in the same way at Apache Kafka. */
class DelegationTokensTest {
  private static final String MODULES = "org.apache.kafka.common.security.";
  private static final String OK = "ok";

  @TempDir Path folder;
  private final int port = Ports.free();
  private final List<Admin> admins = new ArrayList<>();

  @AfterEach
  void disconnect() {
    admins.forEach(admin -> admin.close(Duration.ZERO));
  }

  private BrokerSettings settings(String name) {
    return BrokerSettings.in(folder.resolve(name))
        .with("listeners", "PLAINTEXT://127.0.0.1:" + Ports.free() + ",USERS://127.0.0.1:" + port)
        .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,USERS:SASL_PLAINTEXT")
        .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
        .with(
            "listener.name.users.plain.sasl.jaas.config",
            MODULES
                + "plain.PlainLoginModule required user_root=pw user_ann=pw user_bob=pw user_eve=pw;")
        .with(
            "listener.name.users.scram-sha-256.sasl.jaas.config",
            MODULES + "scram.ScramLoginModule required;")
        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("super.users", "User:ANONYMOUS;User:root")
        .with("delegation.token.secret.key", "of the cluster");
  }

  @Test
  void aBrokerHandsThemOnToItsController() throws Exception {
    String address = "127.0.0.1:" + Ports.free();
    BrokerSettings controller =
        settings("controller")
            .with("process.roles", "controller")
            .with("listeners", "CONTROLLER://" + address);
    BrokerSettings broker = settings("broker").with("process.roles", "broker").with("node.id", "2");
    try (AutoCloseable _ = startHere(controller, address);
        AutoCloseable _ = startHere(broker, address)) {
      lifeOfAToken();
      tokensOfOthers();
    }
  }

  private AutoCloseable startHere(BrokerSettings node, String controller) {
    Map<String, String> configs =
        node.with("controller.listener.names", "CONTROLLER")
            .with("controller.quorum.bootstrap.servers", controller)
            .configs();
    return io.barnabas.broker.BrokerProcess.start(
            BrokerConfig.parse(configs, new HostDefaults(3, folder.toString())))
        ::stop;
  }

  @Tag("long")
  @Timeout(300)
  @Test
  void kafkaDoesTheSameAndItsTokensAreTakenOver() throws Exception {
    BrokerSettings settings = settings("node");
    DelegationToken token;
    String kafkas;
    try (BrokerProcess kafka = KafkaServer.V4_3.start(settings)) {
      lifeOfAToken();
      tokensOfOthers();
      token = user("root").createDelegationToken().delegationToken().get();
      awaitLogin(token, OK);
      kafkas = described();
      disconnect();
      kafka.stop();
    }
    try (BrokerProcess _ = BrokerProcess.start(settings)) {
      awaitLogin(token, OK);
      assertThat(described()).contains(token.hmacAsBase64String()).isEqualTo(kafkas);
      Command listed =
          Tools.ofBarnabas("io.barnabas.cli.acls.AclsCommand", arguments(ofToken(token), "--list"));
      assertThat(listed.output()).as(listed.errors()).contains("CREATE_TOKENS");
    }
  }

  private String described() throws IOException {
    String tool = "org.apache.kafka.tools.DelegationTokenCommand";
    List<String> arguments = new ArrayList<>(arguments(ofUser("root"), "--describe"));
    String ofNobody = Tools.ofKafka(tool, arguments).output();
    arguments.add("--owner-principal=User:root");
    return ofNobody + Tools.ofKafka(tool, arguments).output();
  }

  private List<String> arguments(Map<String, Object> client, String action) throws IOException {
    Path file =
        Files.write(
            folder.resolve("client.properties"),
            client.entrySet().stream().map(Object::toString).toList());
    return List.of(
        "--bootstrap-server", "127.0.0.1:" + port, "--command-config", file.toString(), action);
  }

  private void lifeOfAToken() throws Exception {
    Admin ann = user("ann");
    allow("ann", AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster");
    DelegationToken token =
        ann.createDelegationToken(
                new CreateDelegationTokenOptions().renewers(List.of(principal("bob"))))
            .delegationToken()
            .get();
    assertThat(token.tokenInfo().owner()).isEqualTo(principal("ann"));
    awaitLogin(token, OK);
    awaitLogin(new DelegationToken(token.tokenInfo(), new byte[64]), "SaslAuthentication");

    Admin job = connect(ofToken(token));
    assertThat(outcome(job.describeAcls(AclBindingFilter.ANY).values())).isEqualTo(OK);
    assertThat(outcome(job.createDelegationToken().delegationToken()))
        .isEqualTo("UnsupportedByAuthentication");
    assertThat(renewal(job, token)).isEqualTo("UnsupportedByAuthentication");
    assertThat(renewal(user("eve"), token)).isEqualTo("DelegationTokenOwnerMismatch");
    assertThat(renewal(user("bob"), token)).isEqualTo(OK);

    ann.expireDelegationToken(
            token.hmac(), new ExpireDelegationTokenOptions().expiryTimePeriodMs(0))
        .expiryTimestamp()
        .get();
    Eventually.holds(() -> !login(token).equals(OK), () -> "it still gets in");
    assertThat(renewal(ann, token)).isEqualTo("DelegationTokenExpired");
    ann.expireDelegationToken(token.hmac()).expiryTimestamp().get();
    assertThat(renewal(ann, token)).isEqualTo("DelegationTokenNotFound");
    awaitLogin(token, "SaslAuthentication");
  }

  private void tokensOfOthers() throws Exception {
    Admin bob = user("bob");
    CreateDelegationTokenOptions forCy = new CreateDelegationTokenOptions().owner(principal("cy"));
    assertThat(outcome(bob.createDelegationToken(forCy).delegationToken()))
        .isEqualTo("DelegationTokenAuthorization");
    allow("bob", AclOperation.CREATE_TOKENS, ResourceType.USER, "User:cy");
    DelegationToken token = bob.createDelegationToken(forCy).delegationToken().get();
    awaitLogin(token, OK);
    assertThat(seenBy("bob")).containsExactly(token);
    assertThat(seenBy("eve")).isEmpty();
    allow("eve", AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.tokenInfo().tokenId());
    assertThat(seenBy("eve")).containsExactly(token);
    assertThat(seenBy("ann")).isEmpty();
    allow("ann", AclOperation.DESCRIBE_TOKENS, ResourceType.USER, "User:cy");
    assertThat(seenBy("ann")).containsExactly(token);
  }

  private List<DelegationToken> seenBy(String name) throws Exception {
    return user(name).describeDelegationToken().delegationTokens().get();
  }

  private void allow(String name, AclOperation operation, ResourceType type, String resource)
      throws Exception {
    AclBinding acl =
        new AclBinding(
            new ResourcePattern(type, resource, PatternType.LITERAL),
            new AccessControlEntry("User:" + name, "*", operation, AclPermissionType.ALLOW));
    Admin root = user("root");
    root.createAcls(List.of(acl)).all().get();
    Eventually.holds(
        () ->
            root.describeAcls(acl.toFilter())
                .values()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .contains(acl),
        () -> acl);
  }

  /** A broker hears of a change a moment after its controller. */
  private void awaitLogin(DelegationToken token, String outcome) {
    Eventually.holds(() -> login(token).equals(outcome), () -> login(token));
  }

  private String login(DelegationToken token) {
    try (Admin admin = Admin.create(ofToken(token))) {
      return outcome(admin.listTopics(new ListTopicsOptions().timeoutMs(5_000)).names());
    }
  }

  private static String renewal(Admin admin, DelegationToken token) {
    return outcome(admin.renewDelegationToken(token.hmac()).expiryTimestamp());
  }

  private static String outcome(KafkaFuture<?> result) {
    try {
      result.toCompletionStage().toCompletableFuture().join();
      return OK;
    } catch (CompletionException e) {
      return e.getCause().getClass().getSimpleName().replace("Exception", "");
    }
  }

  private static KafkaPrincipal principal(String name) {
    return new KafkaPrincipal("User", name);
  }

  private Admin user(String name) {
    return connect(ofUser(name));
  }

  private Admin connect(Map<String, Object> settings) {
    admins.add(Admin.create(settings));
    return admins.getLast();
  }

  private Map<String, Object> ofUser(String name) {
    return client("PLAIN", "plain.PlainLoginModule required username=" + name + " password=pw;");
  }

  private Map<String, Object> ofToken(DelegationToken token) {
    return client(
        "SCRAM-SHA-256",
        "scram.ScramLoginModule required username=\"%s\" password=\"%s\" tokenauth=true;"
            .formatted(token.tokenInfo().tokenId(), token.hmacAsBase64String()));
  }

  private Map<String, Object> client(String mechanism, String module) {
    return Map.of(
        "bootstrap.servers",
        "127.0.0.1:" + port,
        "security.protocol",
        "SASL_PLAINTEXT",
        "sasl.mechanism",
        mechanism,
        "sasl.jaas.config",
        MODULES + module);
  }
}
