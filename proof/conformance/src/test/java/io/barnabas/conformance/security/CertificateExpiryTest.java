package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Tool;
import io.barnabas.cli.doctor.DoctorCommand;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.console.ConsoleApi;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.server.console.ConsoleStart;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node tells of its certificate's end, in time. */
@Timeout(180)
class CertificateExpiryTest {
  @TempDir Path folder;
  private final int port = Ports.free();
  private final Instant now = Instant.now();
  private BrokerProcess broker;
  private Console console;

  private Identity start(int authorityDaysLeft, int daysLeft) throws Exception {
    Instant from = now.minus(Duration.ofDays(300));
    Authority ca =
        Authority.create("CN=CA", from, Duration.ofDays(300L + authorityDaysLeft).plusHours(1));
    Identity own =
        ca.issue(
            "CN=broker", List.of("localhost"), from, Duration.ofDays(300L + daysLeft).plusHours(1));
    Files.writeString(folder.resolve("broker.pem"), own.keyPem() + own.certificatePem());
    Map<String, String> settings = new HashMap<>();
    settings.put(
        "listeners", "PLAINTEXT://localhost:%d,SSL://localhost:%d".formatted(port, Ports.free()));
    settings.put("console.port", "0");
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.keystore.location", folder.resolve("broker.pem").toString());
    settings.put("ssl.truststore.type", "PEM");
    settings.put("ssl.truststore.certificates", ca.identity().certificatePem());
    BrokerConfig config =
        BrokerConfig.parse(settings, new HostDefaults(2, folder.resolve("data").toString()));
    broker = BrokerProcess.start(config);
    console =
        ConsoleStart.beside(
                new Probes(broker.observed(), Optional::empty), config, Optional.empty())
            .orElseThrow();
    return ca.issue("CN=broker", List.of("localhost"), from, Duration.ofDays(900));
  }

  @AfterEach
  void stop() {
    console.close();
    broker.stop();
  }

  private String page(String path) {
    return new ConsoleApi(console.url()).get(path);
  }

  private String doctor() {
    var said = new ByteArrayOutputStream();
    var out = new PrintStream(said, true, StandardCharsets.UTF_8);
    Tool.run(
        DoctorCommand::new,
        new io.barnabas.cli.Console(System.in, out, out),
        "--bootstrap-server",
        "localhost:" + port);
    return said.toString(StandardCharsets.UTF_8);
  }

  @Test
  void threeWeeksAheadThereIsAnAlertAMetricAndALineOfDoctor() throws Exception {
    start(900, 21);
    assertThat(page("/ready")).isEqualTo("ok\n");
    assertThat(page("/metrics"))
        .contains(
            "barnabas_certificate_expiring{listener=\"SSL\"} 1",
            "barnabas_certificate_secondsleft{listener=\"SSL\"} 181");
    assertThat(doctor())
        .containsPattern("warning .* CN=broker of the listener SSL expires in 21 days");
    Eventually.holds(
        () ->
            page("/api/alerts").contains("The certificate CN=broker of this node expires in 21 d"),
        () -> page("/api/alerts"));
  }

  @Test
  void theAuthorityCountsToo() throws Exception {
    start(10, 900);
    assertThat(doctor()).contains("CN=CA of the listener SSL expires in 10 days");
  }

  @Test
  void aCertificateWithMonthsLeftIsNoNews() throws Exception {
    start(900, 60);
    assertThat(page("/metrics")).contains("barnabas_certificate_expiring{listener=\"SSL\"} 0");
    assertThat(doctor()).doesNotContain("certificate");
  }

  @Test
  void aNodeIsNotReadyUntilItsExpiredCertificateIsReplaced() throws Exception {
    Identity renewed = start(900, -1);
    assertThat(page("/ready")).contains("the certificate has expired");
    assertThat(page("/health")).isEqualTo("ok\n");
    assertThat(doctor()).containsPattern("fault .* CN=broker of the listener SSL expired at");

    Files.writeString(folder.resolve("broker.pem"), renewed.keyPem() + renewed.certificatePem());

    Eventually.holds(() -> page("/ready").equals("ok\n"), () -> page("/ready"));
  }
}
