package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors from an Apache Kafka with TLS, SCRAM and ACLs, like a managed Kafka service. */
@Tag("long")
@Timeout(400)
class SecuredSourceTest {
  private static final String SECRET = "s3cret";
  private static final String MODULE =
      "org.apache.kafka.common.security.scram.ScramLoginModule required";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final String address = "127.0.0.1:" + Ports.free();

  @Test
  void aConsumersRightsAreEnoughAndAWrongPasswordIsNamedButNeverShown() throws Exception {
    try (Site target = Site.single(folder.resolve("target"), Make.barnabas());
        Site source = Site.of(secured())) {
      SiteTopic orders = source.create("orders", 1);
      orders.write("a", "b", "c");
      orders.consume("readers", 1);
      source.create("salaries", 1).write("private");
      source
          .admin()
          .createAcls(
              List.of(
                  mayRead(ResourceType.TOPIC, "orders"), mayRead(ResourceType.GROUP, "readers")))
          .all()
          .get();
      setPassword(source, "right-" + SECRET);
      target.awaitInSync();
      Link link = new Link(target);

      // On a busy machine the first TLS handshake may time out before the password is tried.
      String create =
          "--create --topics .* --timeout 30 --mirror-config " + clientFile("wrong-" + SECRET);
      StringBuilder said = new StringBuilder();
      target.await(
          () ->
              assertThat(said.append(link.fail(create)).toString())
                  .containsIgnoringCase("authentication failed"));
      assertThat(said.toString()).doesNotContain(SECRET);
      for (String options : List.of("--describe", "--describe --json")) {
        assertThat(link.fail(options))
            .containsIgnoringCase("authentication failed")
            .doesNotContain(SECRET);
      }
      assertThat(link.run("--alter --mirror-config " + clientFile("right-" + SECRET)))
          .doesNotContain(SECRET);
      orders.awaitCopy(target);

      // The link keeps retrying, so its password can be changed before the source's.
      link.fail("--alter --timeout 30 --mirror-config " + clientFile("next-" + SECRET));
      setPassword(source, "next-" + SECRET);
      orders.write("d");
      SiteTopic copy = orders.awaitCopy(target);
      target.await(
          () ->
              assertThat(link.run("--describe"))
                  .contains("DescribeConfigs")
                  .containsPattern("users: .*without Describe on the source cluster"));
      link.run("--cutover");

      assertThat(copy.consume("readers", 3)).containsExactly("b", "c", "d");
      assertThat(target.admin().listTopics().names().get()).containsExactly("orders");
      var brokers =
          Stream.of("", "1").map(it -> new ConfigResource(ConfigResource.Type.BROKER, it)).toList();
      assertThat(
              target.admin().describeConfigs(brokers).all().get().values().stream()
                  .flatMap(it -> it.entries().stream()))
          .noneMatch(it -> String.valueOf(it.value()).contains(SECRET));
      assertThat(target.output())
          .containsIgnoringCase("authentication failed")
          .doesNotContain(SECRET);
    }
  }

  private BrokerSettings secured() throws Exception {
    Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    Authority authority = Authority.create("CN=Test", yesterday, Duration.ofDays(2));
    Identity broker =
        authority.issue("CN=broker", List.of("127.0.0.1"), yesterday, Duration.ofDays(2));
    Files.writeString(folder.resolve("ca.pem"), authority.identity().certificatePem());
    Path keys =
        Files.writeString(folder.resolve("broker.pem"), broker.keyPem() + broker.certificatePem());
    BrokerSettings plain =
        BrokerSettings.in(folder.resolve("source")).madeBy(KafkaServer.V4_4.make());
    return plain
        .with("listeners", plain.configs().get("listeners") + ",SASL_SSL://" + address)
        .with("listener.security.protocol.map", "SASL_SSL:SASL_SSL")
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.location", keys.toString())
        .with("sasl.enabled.mechanisms", "SCRAM-SHA-512")
        .with("listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config", MODULE + ";")
        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("super.users", "User:ANONYMOUS");
  }

  private Path clientFile(String password) throws IOException {
    return Files.write(
        folder.resolve("client.properties"),
        List.of(
            "bootstrap.servers=" + address,
            "security.protocol=SASL_SSL",
            "ssl.truststore.type=PEM",
            "ssl.truststore.location=" + folder.resolve("ca.pem"),
            "sasl.mechanism=SCRAM-SHA-512",
            "sasl.jaas.config=%s username=\"mirror\" password=\"%s\";".formatted(MODULE, password),
            "client.dns.lookup=use_all_dns_ips",
            "session.timeout.ms=45000"));
  }

  private static void setPassword(Site source, String password) throws Exception {
    source
        .admin()
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    "mirror",
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096),
                    password)))
        .all()
        .get();
  }

  private static AclBinding mayRead(ResourceType type, String name) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:mirror", "*", AclOperation.READ, AclPermissionType.ALLOW));
  }
}
