package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ACLs on the groups in an OAuth token apply to Kafka clients, the registry and the HTTP proxy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GroupAclsTest {
  private final int port = Ports.free();
  private final int registryPort = Ports.free();
  private final int proxyPort = Ports.free();
  private BrokerProcess broker;

  /** Supplies Kafka's client with the token from its JAAS options. */
  public static final class GivenToken implements AuthenticateCallbackHandler {
    private String token;

    @Override
    public void configure(
        Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
      token = (String) entries.getFirst().getOptions().get("token");
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
      if (!(callbacks[0] instanceof OAuthBearerTokenCallback wanted)) {
        throw new UnsupportedCallbackException(callbacks[0]);
      }
      wanted.token(
          new BasicOAuthBearerToken(
              token, Set.of(), System.currentTimeMillis() + 600_000, "ann", null));
    }

    @Override
    public void close() {}
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    BrokerSettings settings = BrokerSettings.in(folder).forGroups();
    for (var it : TokenProvider.SHARED.brokerSettings().entrySet()) {
      settings = settings.with(it.getKey(), it.getValue());
    }
    broker =
        BrokerProcess.start(
            settings
                .with(
                    "listeners",
                    settings.configs().get("listeners") + ",SASL_PLAINTEXT://127.0.0.1:" + port)
                .with("sasl.enabled.mechanisms", "OAUTHBEARER")
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;Group:root")
                .with("sasl.oauthbearer.groups.claim.name", "teams")
                .with("delegation.token.secret.key", "secret")
                .with("schema.registry.port", "" + registryPort)
                .with("schema.registry.listener.name", "SASL_PLAINTEXT")
                .with("http.port", "" + proxyPort)
                .with("http.listener.name", "SASL_PLAINTEXT"));
    broker.awaitReady();
    try (Admin admin =
        Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()))) {
      admin.createTopics(List.of(new NewTopic("wages", 1, (short) 1))).all().get();
      admin
          .createAcls(
              List.of(
                  acl("Group:staff", AclPermissionType.ALLOW),
                  acl("User:bob", AclPermissionType.ALLOW),
                  acl("Group:interns", AclPermissionType.DENY),
                  acl("User:eve", AclPermissionType.DENY)))
          .all()
          .get();
    }
  }

  @AfterAll
  void stop() throws IOException {
    broker.close();
  }

  private static AclBinding acl(String principal, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "wag", PatternType.PREFIXED),
        new AccessControlEntry(principal, "*", AclOperation.WRITE, permission));
  }

  private Map<String, Object> client(String token) {
    return Map.of(
        "bootstrap.servers",
        "127.0.0.1:" + port,
        "security.protocol",
        "SASL_PLAINTEXT",
        "sasl.mechanism",
        "OAUTHBEARER",
        "sasl.login.callback.handler.class",
        GivenToken.class,
        "sasl.jaas.config",
        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required token=\"%s\";"
            .formatted(token));
  }

  private static int post(int port, String path, String token, String type, String body)
      throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                  .header("Authorization", "Bearer " + token)
                  .header("Content-Type", type)
                  .POST(HttpRequest.BodyPublishers.ofString(body))
                  .build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ann   | 'teams':['a','b','c','d','staff'] | 200
          ann   | 'teams':'staff'                   | 200
          ann   | 'teams':['root','interns']        | 200
          bob   | 'teams':[]                        | 200
          bob   | 'scope':'none'                    | 403
          ann   | 'teams':['staff','interns']       | 403
          bob   | 'teams':['interns']               | 403
          eve   | 'teams':['staff']                 | 403
          staff | 'teams':['bob','Staff','*']       | 403
          bob   | '_claim_names':{'teams':'src1'}   | 403
          """)
  void everyDoorDecidesAlike(String user, String claims, int status) throws Exception {
    String token = TokenProvider.SHARED.token(user, Instant.now(), "," + claims);
    try (var producer =
        new KafkaProducer<>(client(token), new StringSerializer(), new StringSerializer())) {
      Throwable failure =
          Assertions.catchThrowable(() -> producer.send(new ProducerRecord<>("wages", "1")).get());
      if (status == 200) {
        assertThat(failure).isNull();
      } else {
        assertThat(failure).hasStackTraceContaining("AuthorizationException");
      }
    }
    assertThat(
            post(
                registryPort,
                "/subjects/wages-key/versions",
                token,
                "application/json",
                "{\"schema\":\"\\\"int\\\"\"}"))
        .isEqualTo(status);
    assertThat(
            post(
                proxyPort,
                "/topics/wages",
                token,
                "application/vnd.kafka.json.v2+json",
                "{\"records\":[{\"value\":1}]}"))
        .isEqualTo(status);
  }

  @Test
  void aTokenWithoutGroupsGetsTheDenialsOfAllGroups() throws Exception {
    String records = "{\"records\":[{\"value\":1}]}";
    String type = "application/vnd.kafka.json.v2+json";
    // The access tokens of an Auth0 service without ACLs, and of an Okta user.
    String service =
        TokenProvider.SHARED.token("x@clients", Instant.now(), ",'gty':'client-credentials'");
    String person =
        TokenProvider.SHARED.token("bob", Instant.now(), ",'uid':'00u1','scp':['openid','groups']");

    assertThat(post(proxyPort, "/topics/wages", service, type, records)).isEqualTo(403);
    assertThat(post(proxyPort, "/topics/wages", person, type, records)).isEqualTo(403);

    broker.awaitWarning(
        Pattern.compile("User:bob .* has no claim teams.*DENY ACLs of all groups apply"));
    assertThat(broker.stderr()).noneMatch(it -> it.contains("token of User:x@clients"));
  }

  @Test
  void aDelegationTokenIsNoWayAroundAGroupsDenial() throws Exception {
    try (Admin intern =
            Admin.create(
                client(TokenProvider.SHARED.token("bob", Instant.now(), ",'teams':'interns'")));
        Admin staff =
            Admin.create(
                client(TokenProvider.SHARED.token("bob", Instant.now(), ",'teams':'staff'")))) {
      assertThatThrownBy(() -> intern.createDelegationToken().delegationToken().get())
          .hasMessageContaining("authorization failed");
      assertThat(staff.createDelegationToken().delegationToken().get().hmac()).isNotEmpty();
    }
  }

  @Test
  void schedulingGrantsNoWriteThatTheTargetDenies() throws Exception {
    try (Admin admin =
        Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()))) {
      admin
          .createTopics(
              List.of(
                  new NewTopic("wages-later", 1, (short) 1)
                      .configs(Map.of("schedule.target", "bank"))))
          .all()
          .get();
    }
    String token = TokenProvider.SHARED.token("bob", Instant.now(), ",'teams':[]");
    try (var producer =
        new KafkaProducer<>(client(token), new StringSerializer(), new StringSerializer())) {
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("wages-later", "1")).get())
          .hasMessageContaining("TopicAuthorizationException");
    }
    assertThat(
            post(
                proxyPort,
                "/topics/wages-later",
                token,
                "application/vnd.kafka.json.v2+json",
                "{\"records\":[{\"schedule_delay\":\"1s\"}]}"))
        .isEqualTo(403);
  }
}
