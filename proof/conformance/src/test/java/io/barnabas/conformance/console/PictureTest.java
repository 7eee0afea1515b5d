package io.barnabas.conformance.console;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.ClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Makes the picture that the README begins with, of the console while the demo plays. */
@EnabledIfSystemProperty(named = "picture", matches = ".+", disabledReason = "made when wanted")
class PictureTest {
  private static final Pattern PAGE = Pattern.compile("See (http://localhost:\\d+) ");
  private static final int LAG_IS_NOTICED_MS = 150_000;

  @Test
  void theOverviewIsWorthShowing(@TempDir Path folder) throws IOException {
    BrokerSettings settings = BrokerSettings.in(folder).forGroups().with("console.port", "0");
    try (BrokerProcess process = BrokerProcess.start(settings);
        Browser browser = Browser.start()) {
      Process demo = play(process.broker().bootstrapServers());
      try {
        browser.patience(LAG_IS_NOTICED_MS);
        browser.open(process.awaitOutput(PAGE).group(1));
        browser.see("is growing");
        Files.write(Path.of(System.getProperty("picture")), browser.screenshot());
      } finally {
        demo.destroy();
      }
    }
  }

  private static Process play(String servers) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            ClassPath.ofBroker(),
            "io.barnabas.cli.front.BarnabasCommand",
            "demo",
            "--bootstrap-server",
            servers)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
