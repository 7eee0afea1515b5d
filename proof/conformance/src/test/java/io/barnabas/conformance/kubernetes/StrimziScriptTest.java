package io.barnabas.conformance.kubernetes;

import static io.barnabas.conformance.kubernetes.Programs.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.environment.text.UserProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the start script of the image for Strimzi in a folder, with stand-ins for our tools. */
class StrimziScriptTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "metric.reporters=com.linkedin.kafka.cruisecontrol.metricsreporter.CruiseControlMetricsReporter, spec.cruiseControl",
    "metric.reporters=io.strimzi.kafka.metrics.prometheus.ServerKafkaMetricsReporter, spec.kafka.metricsConfig",
    "client.quota.callback.class=io.strimzi.kafka.quotas.StaticQuotaCallback, spec.kafka.quotas",
    "authorizer.class.name=io.strimzi.kafka.oauth.server.authorizer.KeycloakAuthorizer, spec.kafka.authorization",
    "remote.log.storage.manager.class.name=com.example.Storage, spec.kafka.tieredStorage"
  })
  void aRefusalNamesTheFieldToChange(String setting, String field) throws IOException {
    assertThat(start(setting, "echo formatted").awaitExit(1)).hasLineCount(1).contains(field);
  }

  @Test
  void barnabasOwnTieringAndAnotherAuthorizerStart() throws IOException {
    String settings =
        """
        remote.log.storage.system.enable=true
        remote.storage.url=s3://bucket
        authorizer.class.name=com.example.Authorizer
        """;
    assertThat(start(settings, ":").awaitExit(0)).contains("started");
  }

  @Test
  void whatStrimziCannotConfigureFailsClosed() throws IOException {
    start("", ":").awaitExit(0);
    assertThat(UserProperties.read(folder.resolve("strimzi.properties")))
        .containsEntry("console.users.pattern", "");
  }

  @Test
  void theKafkaResourceOverridesADefault() throws IOException {
    start("console.users.pattern=.*", ":").awaitExit(0);
    assertThat(UserProperties.read(folder.resolve("strimzi.properties")))
        .containsEntry("console.users.pattern", ".*");
  }

  @Test
  void aPodThatIsDeletedWhileItFormatsStopsAfterThat() throws IOException {
    assertThat(start("", "kill $PPID; echo formatted").awaitExit(0)).isEqualTo("formatted\n");
  }

  private Job start(String settings, String format) throws IOException {
    Path given = Files.createDirectory(folder.resolve("custom-config"));
    Files.writeString(given.resolve("server.config"), "log.dirs=data\n" + settings + "\n");
    Files.writeString(folder.resolve("kafka-storage.sh"), "#!/bin/sh\n" + format);
    Files.writeString(folder.resolve("kafka-server-start.sh"), "#!/bin/sh\necho started");
    return new Terminal(folder, Map.of())
        .begin(
            """
            chmod +x *.sh; (cd custom-config; touch cluster.id metadata.version log4j2.properties)
            sed -E 's#/(tmp|opt/kafka)/#./#g' '%s/build/archive/container/strimzi/kafka_run.sh' > run
            PATH=$PWD:$PATH exec bash run
            """
                .formatted(CHECKOUT));
  }
}
