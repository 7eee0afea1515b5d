package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One broker starts on an earlier copy of its disk, before the others. */
@Tag("slow")
class OlderCopyTest {
  @ParameterizedTest
  @CsvSource({
    "2, 1, stopped, stop",
    "1, 1, stopped, stop",
    "2, 1, stopped, kill",
    "2, 2, stopped, stop",
    "2, 1, running, stop",
    "1, 1, running, stop",
    "2, 1, running, kill",
    "1, 1, running, kill",
    "2, 2, running, kill"
  })
  void theOthersKeepAllRecords(int minInSync, int node, String copied, String end)
      throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(minInSync);
    topic.produce(6);
    if (copied.equals("stopped")) {
      topic.stop(node);
    }
    Map<Path, byte[]> backup = topic.backUp(node);
    if (copied.equals("stopped")) {
      topic.start(node);
      topic.assertHealed();
    }
    topic.produce(6);
    topic.pass(7); // waits for the high watermark checkpoint
    if (end.equals("stop")) {
      topic.stop(3, 2, 1);
    } else {
      topic.kill(3, 2, 1);
    }
    topic.restore(node, backup);

    topic.start(node);
    topic.pass(5);
    topic.start(3);
    topic.pass(5);
    topic.start(3 - node);

    topic.assertHealed();
    for (int other = 1; other <= 3; other++) {
      assertThat(topic.quarantined(other)).isEmpty();
    }
  }
}
