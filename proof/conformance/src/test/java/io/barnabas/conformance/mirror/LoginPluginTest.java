package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Authenticates a link and a tool through Amazon's IAM library, with the config file from "Mirror
 * settings".
 */
@Tag("long")
@Timeout(300)
class LoginPluginTest {
  private static final String ENVIRONMENT =
      "export AWS_EC2_METADATA_DISABLED=true AWS_REGION=eu-west-1 AWS_SECRET_ACCESS_KEY=dummy AWS_ACCESS_KEY_ID=";
  private static final String BY_TOKEN =
      """
      sasl.mechanism=OAUTHBEARER
      sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
      sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler
      sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void onlyTheOperatorsFileChoosesTheClasses() throws Exception {
    int port = Ports.free(2);
    String gated = "127.0.0.1:" + port;
    BrokerSettings plain = BrokerSettings.in(folder.resolve("source"));
    String own = plain.configs().get("listeners");
    try (Site source =
            Site.of(
                plain
                    .with("listeners", own + ",GATED://127.0.0.1:" + (port + 1))
                    .with("advertised.listeners", own + ",GATED://" + gated)
                    .with(
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,GATED:PLAINTEXT"));
        IamGate gate = new IamGate(port, port + 1);
        ManualPageRunner page =
            new ManualPageRunner(folder, "docs/reference/mirror-settings.md", "# ")) {
      source.create("orders", 1).write("a", "b");
      Path plugins = Files.createDirectories(page.home().resolve("plugins"));
      Files.createSymbolicLink(
          plugins.resolve("msk"), Path.of("target/login-plugins").toAbsolutePath());
      Files.createSymbolicLink(
          plugins.resolve("sdk"), Path.of("../../io/object-store/target/stores").toAbsolutePath());
      String iam =
          page.with("old:9092", gated).with("SASL_SSL", "SASL_PLAINTEXT").block("AWS_MSK_IAM");
      Files.writeString(page.home().resolve("iam.properties"), iam);
      Files.writeString(page.home().resolve("token.properties"), iam + BY_TOKEN);

      String list = "; bin/kafka-topics.sh --list --bootstrap-server old:9092 --command-config ";
      for (String file : List.of("iam.properties", "token.properties")) {
        assertThat(page.beginWithPlaces(ENVIRONMENT + IamGate.KEY_ID + list + file).awaitExit(0))
            .contains("orders");
      }
      assertThat(gate.logins).contains("AWS_MSK_IAM", "OAUTHBEARER");
      assertThat(page.beginWithPlaces(ENVIRONMENT + "OTHER" + list + "iam.properties").awaitExit(1))
          .contains("Access denied");

      int target = Ports.free();
      page.with("new:9092", "localhost:" + target)
          .beginWithPlaces(
              ENVIRONMENT
                  + IamGate.KEY_ID
                  + "; bin/kafka-server-start.sh -daemon config/server.properties --override console.port=-1 --override mirror.config.dir=$PWD --override port="
                  + target)
          .awaitExit(0);
      String tool = "bin/kafka-cluster-mirrors.sh --bootstrap-server new:9092 --mirror old ";
      assertThat(
              page.beginWithPlaces(tool + "--create --mirror-config iam.properties").awaitExit(1))
          .contains("Only the brokers' operator", "mirror.security.file");
      page.beginWithPlaces(
              tool
                  + "--create --topics orders --config bootstrap.servers=old:9092 --config mirror.security.file=token.properties")
          .awaitExit(0);
      page.beginWithPlaces(tool + "--alter --config mirror.security.file=iam.properties")
          .awaitExit(0);
      page.beginWithPlaces(tool + "--cutover").awaitExit(0);
      assertThat(page.beginWithPlaces(tool + "--verify --all-records").awaitExit(0))
          .contains("Records that are equal: 2.");
    }
  }
}
