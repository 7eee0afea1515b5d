package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.backup.RestorePoint;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Fields;
import io.barnabas.remotelog.catalog.Frame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The restore points in a browser. {@code -Dpictures=FOLDER} keeps screenshots. */
@Tag("long")
class BackupPageTest {
  private static final String GAP = "orders-0: <b>it has no leader</b>";

  @TempDir Path folder;
  @TempDir Path bucket;

  @Test
  void aVisitorLearnsHowToBeginAndThenFindsTheCommandOfAPoint() throws Exception {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    BrokerSettings plain = BrokerSettings.in(folder).with("console.port", "0");
    BrokerSettings backedUp =
        plain
            .with("remote.storage.url", bucket.toUri().toString())
            .with("remote.backup.enable", "true")
            .with("remote.backup.key", "A".repeat(43));
    long oldestMs = System.currentTimeMillis() - 3_600_000;
    try (Browser browser = Browser.start()) {
      browser.patience(60_000);
      try (BrokerProcess broker = BrokerProcess.start(plain)) {
        browser.open(consoleOf(broker).url());
        browser.click("Backup");
        browser.type("url", "s3://shop");
        browser.see("remote.backup.enable=true");
        browser.retype("url", "/mnt/my backups");
        browser.see("remote.storage.url=file:///mnt/my%20backups");
        browser.retype("url", "backups");
        browser.see("or the absolute path of a folder");
        browser.keep("backup-empty.png");
        browser.open("about:blank");
      }
      try (BrokerProcess broker = BrokerProcess.start(backedUp)) {
        ConsoleApi api = consoleOf(broker);
        awaitPoints(api, 1);
        addPartialPoints(oldestMs, 25);
        awaitPoints(api, 26);
        assertThat(api.response("/api/backup?until=noon").statusCode()).isEqualTo(400);
        browser.open(api.url() + "/backup");
        browser.await("//tr[td = 'complete']");
        browser.see("Z --rehearse");
        browser.see(GAP);
        browser.keep("backup.png");
        browser.clickOn("//input[@name = 'dynamic']");
        browser.see("--standalone");
        browser.click("Older");
        browser.see("Z --allow-gaps --rehearse");
        browser.await("//button[. = 'Older'][@disabled]");
        assertThat(browser.run("return document.querySelector('[type=datetime-local]').value"))
            .isNotEmpty();
        browser.clickOn("//tbody/tr[last()]//input");
        browser.see("--at " + Instant.ofEpochSecond(oldestMs / 1000).toString().replace("Z", "."));
        browser.see("Z --allow-gaps --rehearse");
        browser.click("Newest");
        browser.awaitValue("until", "");
        browser.await("//tr[td = 'complete']");
        browser.click("中文");
        browser.see("不完整");
        browser.resize(390, 1300);
        browser.keep("backup-narrow.png");
        assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
            .isEqualTo("true");
        assertThat(browser.complaints()).isEmpty();
      }
    }
  }

  private static ConsoleApi consoleOf(BrokerProcess broker) throws IOException {
    return new ConsoleApi(
        broker.awaitOutput(Pattern.compile("See (http://localhost:\\d+) ")).group(1));
  }

  private static void awaitPoints(ConsoleApi api, int count) {
    Eventually.holds(
        () -> api.json("/api/backup").at("/summary/count").asInt() >= count,
        () -> api.get("/api/backup"));
  }

  /** Adds restore points of an earlier generation, each with one gap and no partitions. */
  private void addPartialPoints(long oldestMs, int count) throws IOException {
    byte[] body =
        Fields.write(
            out -> {
              new Attempt(1, 1).write(out);
              Fields.writeList(out, List.of(GAP), (gap, _) -> out.writeUTF(gap));
              out.writeInt(0);
            });
    for (int i = 0; i < count; i++) {
      var name = new RestorePoint.Name(0, i, oldestMs + i * 120_000L, false, false, 0);
      Files.write(
          bucket.resolve(name.key()),
          Fields.bytesOf(Frame.write(body.length, out -> out.put(body))));
    }
  }
}
