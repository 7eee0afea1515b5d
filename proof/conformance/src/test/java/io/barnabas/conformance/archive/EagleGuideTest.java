package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types what guides say about Kafka Eagle. */
@Tag("long")
class EagleGuideTest {
  @Test
  void the_console_starts_restarts_and_stops_by_itself(@TempDir Path folder) throws Exception {
    try (Terminal terminal = Terminal.inNewArchive(folder, Map.of(8048, Ports.free()))) {
      terminal.edit(
          "config/system-config.properties", "efak.zk.cluster.alias=one", "efak.topic.token=x");
      assertThat(terminal.refusal("bin/ke.sh start")).contains("one.bootstrap.servers");
      terminal.edit("config/system-config.properties", "one.bootstrap.servers=localhost:1");
      assertThat(terminal.output("bin/ke.sh start"))
          .contains("no effect: efak.topic.token", "is at http");
      assertThat(terminal.output("bin/ke.sh restart && bin/ke.sh status")).contains("is at http");
      terminal.output("bin/ke.sh stop");
      assertThat(terminal.typed("bin/ke.sh status").output()).contains("not running");
    }
  }
}
