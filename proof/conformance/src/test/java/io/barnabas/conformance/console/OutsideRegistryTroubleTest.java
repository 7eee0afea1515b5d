package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class OutsideRegistryTroubleTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingIsSentAsTextAndNoExportLooksComplete(boolean hangs, @TempDir Path folder)
      throws IOException {
    HttpServer registry =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    registry.createContext(
        "/",
        exchange -> {
          if (!hangs) {
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
          }
        });
    registry.start();
    BrokerSettings settings =
        BrokerSettings.in(folder)
            .with("console.port", "0")
            .with(
                "console.schema.registry.url",
                "http://127.0.0.1:" + registry.getAddress().getPort());
    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      ConsoleApi api =
          new ConsoleApi(
              broker.awaitOutput(Pattern.compile("See (http://localhost:\\d+) ")).group(1));
      api.post("/api/topics", "{'name':'t','partitions':1}");
      assertThat(api.post("/api/topics/t/import", "{'value':{'base64':'AAAAAAECAwQFBg=='}}"))
          .isEqualTo("1");

      assertThat(api.post("/api/topics/t/messages", "{'value':'7'}")).contains("nothing was sent");
      assertThat(api.post("/api/topics/t/messages/0/0/resend", "{'value':{'text':'7'}}"))
          .contains("nothing was sent");
      assertThat(api.get("/api/topics/t/export")).hasLineCount(1);
      assertThatThrownBy(() -> api.get("/api/topics/t/export?text=seven"))
          .hasCauseInstanceOf(IOException.class);
    } finally {
      registry.stop(0);
    }
  }
}
