package io.barnabas.observability.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.BuildInfo;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeReleaseTest {
  private static DescribeClusterResponse response(String kind) {
    DescribeClusterResponse status = new TaskStatus(List.of()).response();
    return switch (kind) {
      case "plain" -> new DescribeClusterResponse().clusterId("id");
      case "status" -> status;
      case "facts" -> new NodeFacts("0.7.0", 1, 2).addTo(status);
      default ->
          new DescribeClusterResponse().errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
    };
  }

  private static Optional<String> refusal(String features, String response) {
    return NodeRelease.suspectedFrom(List.of(features.split(" ")))
        .flatMap(it -> NodeRelease.refusal(2, Optional.of(it), response(response)));
  }

  @ParameterizedTest
  @CsvSource({
    "barnabas.state barnabas.group.acls barnabas.scheduling.by.key, status, 0.6.0",
    "barnabas.state barnabas.group.acls barnabas.scheduling, status, 0.5.0",
    "barnabas.journal barnabas.state, status, 0.4.0",
    "barnabas.journal, plain, 0.3.0 or earlier",
    "barnabas.mirroring, plain, 0.3.0 or earlier"
  })
  void anOlderNodeIsRefusedByNameWithBothRemedies(
      String features, String response, String release) {
    assertThat(refusal(features, response).orElseThrow())
        .startsWith("Node 2 runs Barnabas " + release + ",")
        .contains("Upgrade all nodes to 0.7.0 first", "full stop");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "0.7.0, barnabas.state barnabas.scheduling.by.key, facts",
    "upgraded and not registered yet, barnabas.journal, facts",
    "replaced by Kafka and not registered yet, barnabas.state barnabas.scheduling.by.key, plain",
    "Kafka, metadata.version kraft.version, plain",
    "denies the request, barnabas.journal, denied"
  })
  void noOtherNodeIsRefused(String node, String features, String response) {
    assertThat(refusal(features, response)).as(node).isEmpty();
  }

  @Test
  void aNodeThatRegistersItsReleaseIsNotAsked() {
    assertThat(NodeRelease.suspectedFrom(List.of("barnabas.state", NodeRelease.FEATURE))).isEmpty();
  }

  @Test
  void withoutARegistrationOnlyTheStatusTellsAnOlderNodeFromKafka() {
    assertThat(NodeRelease.refusal(2, Optional.empty(), response("status")).orElseThrow())
        .startsWith("Node 2 runs Barnabas 0.4.0, 0.5.0 or 0.6.0,");
    assertThat(NodeRelease.refusal(2, Optional.empty(), response("plain"))).isEmpty();
  }

  @Test
  void theRegisteredLevelIsThisBuildsMinorVersion() {
    assertThat(BuildInfo.CURRENT.version()).startsWith("0." + NodeRelease.LEVEL + ".");
  }
}
