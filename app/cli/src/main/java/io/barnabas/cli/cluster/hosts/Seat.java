package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a host its part in the cluster. A node keeps its id and roles for good, wherever its line
 * stands in the file.
 *
 * @param roles as in {@code process.roles}; of no meaning with ZooKeeper
 */
record Seat(Installation node, int id, String roles) {
  private static final String ROLES = "process.roles";
  private static final int CONTROLLERS = 3;

  /** New nodes get the next ids, and votes until there are three; two would be worse than one. */
  static List<Seat> ofAll(List<Installation> nodes) {
    int lastId =
        nodes.stream().flatMap(node -> givenId(node).stream()).max(Integer::compare).orElse(0);
    long vacant =
        (nodes.size() < CONTROLLERS ? 1 : CONTROLLERS)
            - nodes.stream()
                .filter(node -> givenRoles(node).orElse("").contains("controller"))
                .count();
    Map<Integer, Seat> seats = new LinkedHashMap<>();
    for (Installation node : nodes) {
      int id = givenId(node).isPresent() ? givenId(node).orElseThrow() : ++lastId;
      boolean getsVote = givenRoles(node).isEmpty() && vacant-- > 0;
      Seat other =
          seats.put(
              id,
              new Seat(
                  node, id, givenRoles(node).orElse(getsVote ? "broker,controller" : "broker")));
      if (other != null) {
        throw new ClientException(
            "%s and %s both have the id %d; give one of them another node.id"
                .formatted(other.host().name(), node.host().name(), id));
      }
    }
    return List.copyOf(seats.values());
  }

  private static Optional<Integer> givenId(Installation node) {
    if (node.isNew()) {
      return node.host().id();
    }
    if (node.host().id().orElse(node.id()) != node.id()) {
      throw new ClientException(
          "%s is node %d, and its data belongs to that id: take the other one out of its line"
              .formatted(node.host().name(), node.id()));
    }
    return Optional.of(node.id());
  }

  private static Optional<String> givenRoles(Installation node) {
    return Optional.ofNullable(
        node.isNew() ? node.host().settings().get(ROLES) : node.setting(ROLES));
  }

  Host host() {
    return node.host();
  }

  boolean isController() {
    return roles.contains("controller");
  }
}
