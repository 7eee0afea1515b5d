package io.barnabas.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @ParameterizedTest
  @CsvSource({
    "a rollback, new-ready new-ready old-crashing, 2",
    "a node that runs but never gets ready, new-ready new-ready old-running, 2",
    "a single node, old-crashing, 0",
    "a repair of a lower pod, old-crashing old-ready old-ready, 0",
    "a broken install, old-crashing old-crashing new-running, 1",
    "two broken pods, old-ready old-crashing old-crashing, 2",
    "an ordinary roll, old-ready old-ready new-running, -1",
    "a roll between two pods, old-ready old-leaving new-ready, -1",
    "a bad setting, old-ready old-ready new-crashing, -1",
    "a crash while a bad setting holds the roll, old-crashing old-ready new-crashing, -1",
    "a crash while a pod is made anew, old-crashing old-ready missing, -1",
    "pods that start without a controller, old-running old-running new-running, -1"
  })
  void onlyAPodThatBlocksTheRollIsReplaced(String situation, String pods, int replaced)
      throws IOException {
    assertThat(choose(2, pods)).as(situation).isEqualTo(replaced);
  }

  @Test
  void nothingIsReplacedBeforeKubernetesHasSeenTheNewestTemplate() throws IOException {
    assertThat(choose(1, "old-crashing")).isEqualTo(-1);
  }

  private static int choose(int observedGeneration, String states) throws IOException {
    JsonNode set =
        JSON.readTree(
            """
            {"metadata": {"generation": 2},
             "status": {"observedGeneration": %d, "updateRevision": "new"}}
            """
                .formatted(observedGeneration));
    List<JsonNode> pods = new ArrayList<>();
    for (String state : states.split(" ", -1)) {
      pods.add(state.equals("missing") ? MissingNode.getInstance() : pod(pods.size(), state));
    }
    return new Rollout(set, pods).podToReplace().map(pods::indexOf).orElse(-1);
  }

  private static JsonNode pod(int number, String state) throws IOException {
    return JSON.readTree(
        """
        {"metadata": {"name": "kafka-%d", %s "labels": {"controller-revision-hash": "%.3s"}},
         "status": {
           "conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "%s"}],
           "containerStatuses": [{"name": "istio-proxy", "state": {"running": {}}},
                                 {"name": "barnabas", "state": {"%s": {}}}]}}
        """
            .formatted(
                number,
                state.endsWith("leaving") ? "\"deletionTimestamp\": \"now\"," : "",
                state,
                state.endsWith("ready") ? "True" : "False",
                state.endsWith("crashing") ? "waiting" : "running"));
  }
}
