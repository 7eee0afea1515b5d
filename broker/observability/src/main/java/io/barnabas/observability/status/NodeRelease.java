package io.barnabas.observability.status;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a node's release is too old to share a cluster with this one.
 *
 * <p>A registration alone can't decide that, because 0.6.0 and 0.7.0 register the same features.
 * Only 0.7.0 responds with {@link NodeFacts}. From 0.8.0 on, a node registers its release as {@link
 * #FEATURE}, and need not be asked.
 */
public final class NodeRelease {
  /** Its highest level is the minor version of the node's release. It is never finalized. */
  public static final String FEATURE = "barnabas.release";

  public static final short LEVEL = 8;

  private static final String PREVIOUS = "0.7.0";

  /** The first release that responds with a {@link TaskStatus}. */
  private static final String FIRST_WITH_STATUS = "0.4.0";

  /** A release, and the prefix of a feature that no earlier release registers. */
  private record Row(String release, String feature) {}

  /** Newest first. */
  private static final List<Row> RELEASES =
      List.of(
          new Row("0.6.0", "barnabas.scheduling.by.key"),
          new Row("0.5.0", "barnabas.group.acls"),
          new Row("0.4.0", "barnabas.state"),
          new Row("0.3.0 or earlier", "barnabas."));

  private NodeRelease() {}

  /**
   * Returns the oldest release that registers these features. Empty if the node need not be asked,
   * because it runs Apache Kafka or has registered its release.
   */
  public static Optional<String> suspectedFrom(List<String> features) {
    return features.contains(FEATURE)
        ? Optional.empty()
        : RELEASES.stream()
            .filter(row -> features.stream().anyMatch(it -> it.startsWith(row.feature())))
            .map(Row::release)
            .findFirst();
  }

  /**
   * Returns why a node is refused, for the operator. Empty unless its response proves that it is
   * too old.
   *
   * @param suspected the node's release as far as the caller knows it
   * @param response to {@link TaskStatus#request}
   */
  public static Optional<String> refusal(
      int node, Optional<String> suspected, DescribeClusterResponse response) {
    if (response.errorCode() != ErrorCode.NONE.code() || NodeFacts.in(response).isPresent()) {
      return Optional.empty();
    }
    // Without a TaskStatus, the response could be Kafka's.
    Optional<String> release =
        TaskStatus.in(response).isPresent()
            ? suspected.or(() -> Optional.of("0.4.0, 0.5.0 or 0.6.0"))
            : suspected.filter(it -> it.compareTo(FIRST_WITH_STATUS) < 0);
    return release.map(
        it ->
            "Node %d runs Barnabas %s, and this release shares a cluster only with %s or later. Upgrade all nodes to %s first, or upgrade with a full stop: stop all older nodes before you start this release"
                .formatted(node, it, PREVIOUS, PREVIOUS));
  }
}
