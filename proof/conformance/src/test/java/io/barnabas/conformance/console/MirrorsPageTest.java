package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.client.Barnabas;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the console and the metrics report a mirror link. {@code -Dpictures=FOLDER} keeps
 * screenshots.
 */
@Tag("long")
class MirrorsPageTest {
  @Test
  void aVisitorSeesProgressAndThenAFailedPartition(@TempDir Path from, @TempDir Path to)
      throws Exception {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    try (BrokerProcess source = BrokerProcess.start(BrokerSettings.in(from).forGroups());
        BrokerProcess destination =
            BrokerProcess.start(BrokerSettings.in(to).forGroups().with("console.port", "0"));
        Barnabas there = Barnabas.connect(source.broker().bootstrapServers());
        Barnabas here = Barnabas.connect(destination.broker().bootstrapServers());
        Browser browser = Browser.start()) {
      ConsoleApi api =
          new ConsoleApi(
              destination.awaitOutput(Pattern.compile("See (http://localhost:\\d+) ")).group(1));
      source.awaitReady();
      assertThat(api.get("/metrics")).doesNotContain("barnabas_mirror");
      List.of("orders", "audit").forEach(it -> there.send(it, null, "x"));
      IntStream.range(0, 400).forEach(_ -> there.send("clicks", null, "x".repeat(100_000)));
      here.send("audit", null, "x");
      MirrorAdmin admin = new MirrorAdmin(here.cluster());
      admin.run(
          "east",
          new MirrorCommand.Create(
              Map.of(
                  LinkSettings.BOOTSTRAP_SERVERS,
                  source.broker().bootstrapServers(),
                  LinkSettings.TOPICS_INCLUDE,
                  ".*",
                  LinkSettings.THROTTLE,
                  "300000")));

      browser.patience(60_000);
      browser.open(api.url());
      browser.click("Mirrors");
      browser.await("//tr[td = 'orders'][td = 'MIRRORING'][td = '100%']");
      browser.await("//header//span[starts-with(., 'About')]");
      browser.await("//div[strong = 'Not copied'][contains(., 'audit')]");
      browser.keep("mirrors.png");
      assertThat(api.get("/metrics")).contains("barnabas_mirror_notcopiedcount{mirror=\"east\"} 1");

      new TopicAdmin(there.cluster()).delete(List.of("orders"));
      new TopicAdmin(there.cluster()).create(NewTopic.of("orders", 1, 1));
      browser.await("//tr[td = 'orders'][td = 'FAILED']");
      assertThat(api.get("/metrics"))
          .contains(
              "barnabas_mirror_failedpartitioncount{mirror=\"east\"} 1",
              "barnabas_mirror_linkproblem{mirror=\"east\"} 1", // audit exists locally
              "barnabas_mirror_maxlagms{");
      browser.click("Alerts");
      browser.see("Failed partitions of mirror link east on this broker: 1. orders-0");
      browser.click("Mirrors");
      browser.click("中文");
      browser.see("镜像中");
      browser.resize(390, 900);
      browser.keep("mirrors-narrow.png");
      assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
          .isEqualTo("true");
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
