package io.barnabas.config;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Says how the controllers of a quorum find each other, and how patient they are (KIP-595).
 *
 * @param isController whether this node has a vote, or may be given one
 * @param listener the name of the controllers' listener
 * @param voters where fixed voters listen, by their ids; empty where the log names the voters
 * @param bootstrap where a quorum is looked for whose voters the log names
 * @param joinsByItself whether a controller that finds a quorum asks for a vote in it
 * @param timings the configs {@code controller.quorum.*.ms} by their names
 */
public record QuorumSettings(
    boolean isController,
    String listener,
    Map<Integer, InetSocketAddress> voters,
    List<InetSocketAddress> bootstrap,
    boolean joinsByItself,
    Map<String, Integer> timings) {

  /** How long an answer may take inside the quorum. */
  public int requestTimeoutMs() {
    return Objects.requireNonNull(timings.get("controller.quorum.request.timeout.ms"));
  }

  /** How long a voter waits for a silent leader. */
  public int fetchTimeoutMs() {
    return Objects.requireNonNull(timings.get("controller.quorum.fetch.timeout.ms"));
  }
}
