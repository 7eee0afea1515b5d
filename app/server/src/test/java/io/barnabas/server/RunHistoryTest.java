package io.barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.LastRun;
import io.barnabas.config.PropertiesText;
import io.barnabas.environment.Clock;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunHistoryTest {
  private static final long DAY_MS = 86_400_000;
  private static final String ACLS =
      "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
  private static final String SECURED = "listeners=SASL_SSL://:9092 " + ACLS;

  @TempDir private Path data;
  private long wallMs = 1_800_000_000_000L;
  private final List<String> warnings = new ArrayList<>();

  @BeforeEach
  void format() throws IOException {
    Files.createFile(data.resolve("meta.properties"));
  }

  private RunHistory history(BrokerConfig config) {
    return new RunHistory(
        new NodeDirectories(config),
        new Clock() {
          @Override
          public long wallMs() {
            return wallMs;
          }

          @Override
          public long monotonicNs() {
            return 0;
          }
        });
  }

  private BrokerConfig run(String settings) throws IOException {
    HostDefaults host = new HostDefaults(1, data.toString());
    BrokerConfig given =
        BrokerConfig.parse(PropertiesText.parse(settings.replace(' ', '\n'), List.of()), host);
    RunHistory history = history(given);
    BrokerConfig config = history.applyTo(given, host, new Installation(data.resolve("home")));
    warnings.addAll(history.warnings());
    LastRun.of(config, wallMs).write(new NioVolume(), data);
    return config;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log.retention.hours=8760",
        "log.retention.ms=-1",
        "log.retention.minutes=20000",
        "log.cleanup.policy=compact",
        "log.cleaner.enable=false",
        "offsets.retention.minutes=100000",
        "min.insync.replicas=3",
        "remote.backup.retention.ms=864000000"
      })
  void aSettingThatKeepsMoreOutlastsStartsWithoutIt(String setting) throws IOException {
    String[] parts = setting.split("=", 2);
    run(setting);
    run("");

    assertThat(run("").layers().statics()).containsEntry(parts[0], parts[1]);
    assertThat(warnings).hasSize(2).allMatch(it -> it.startsWith(setting + " still applies"));
  }

  @Test
  void anExplicitRetentionAppliesUnderAnyName() throws IOException {
    run("log.retention.ms=-1");

    assertThat(run("log.retention.hours=1").topicDefaults().retentionMs()).isEqualTo(3_600_000);
    assertThat(run("").topicDefaults().retentionMs()).isEqualTo(7 * DAY_MS);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'', logins and ACLs and TLS",
    "listeners=SASL_SSL://:9092, ACLs",
    "listeners=SSL://:9092 " + ACLS + ", logins",
    "listeners=SASL_PLAINTEXT://:9092 " + ACLS + ", TLS"
  })
  void securityIsDroppedOnlyOnRequest(String settings, String lost) throws IOException {
    run(SECURED);

    assertThatThrownBy(() -> run(settings)).hasMessageContaining("served with " + lost + ",");
    run(settings + " security.downgrade.enable=true");
    run(settings);
  }

  @Test
  void theMarkOfAnEarlierContainerCountsUntilTheRecordReplacesIt() throws IOException {
    Path mark = Files.createFile(data.resolve("secured"));
    assertThatThrownBy(() -> run("")).hasMessageContaining("logins");

    run(SECURED);

    assertThat(mark).doesNotExist();
    assertThatThrownBy(() -> run("")).hasMessageContaining("logins");
  }

  @Test
  void aCorruptRecordIsReportedAndReplaced() throws IOException {
    Files.write(data.resolve(LastRun.FILE_NAME), new byte[64]);

    run("");
    run("");

    assertThat(warnings).singleElement().asString().contains("is corrupt");
  }

  @Test
  void aClockThatIsAheadAtTheStartAgesNothing() throws IOException {
    long lastMs = wallMs;
    BrokerConfig config = run("");

    wallMs += 30 * DAY_MS;

    assertThat(history(config).clock().nowForAge(7 * DAY_MS)).isEqualTo(lastMs);
  }
}
