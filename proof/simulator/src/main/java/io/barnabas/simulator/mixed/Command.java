package io.barnabas.simulator.mixed;

import io.barnabas.protocol.Message;
import io.barnabas.simulator.cluster.Mix;
import io.barnabas.simulator.cluster.Mix.Feature;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * An operator command that runs during faults. After the cluster reports success, the command waits
 * for its effect, and registers with {@link CommandPostconditions} the conditions that must keep
 * holding.
 */
public interface Command {
  void give(Desk desk);

  /** All commands, in the order in which a seed runs them. To add one, add a constant here. */
  enum Kind {
    DRAIN(Mix::canDrain, PlacementCommands::drain),
    CREATE_TOPIC(_ -> true, TopicCommands::create),
    DELETE_TOPIC(_ -> true, TopicCommands::delete),
    CONFIGURE_TOPIC(_ -> true, ConfigCommands::configureTopic),
    CONFIGURE_CLUSTER(_ -> true, ConfigCommands::configureCluster),
    REASSIGN(_ -> true, PlacementCommands::reassign),
    MOVE_LOG(it -> it.has(Feature.LOG_DIRECTORIES), PlacementCommands::moveLog);

    @SuppressWarnings("ImmutableEnumChecker") // it has no state
    private final Predicate<Mix> suits;

    @SuppressWarnings("ImmutableEnumChecker") // it has no state
    private final Command command;

    Kind(Predicate<Mix> suits, Command command) {
      this.suits = suits;
      this.command = command;
    }

    boolean suits(Mix mix) {
      return suits.test(mix);
    }

    void give(Desk desk) {
      command.give(desk);
    }
  }

  /** The cluster and helpers available to a command. */
  record Desk(Scene scene, SiteClient cluster, CommandPostconditions promises) {
    /**
     * Registers a rule that every broker must satisfy at the end of the run. Replaces an earlier
     * rule with the same name.
     */
    void promise(String name, Rule rule) {
      promises.keep(name + " in " + cluster, () -> complaint(rule));
    }

    /** Waits until every broker satisfies the rule. */
    void await(Rule rule) {
      scene.resolve(() -> complaint(rule));
    }

    private Optional<String> complaint(Rule rule) {
      return IntStream.rangeClosed(1, cluster.site().brokerPorts().size())
          .boxed()
          .flatMap(
              broker -> rule.complaint(broker).map(it -> "broker " + broker + " " + it).stream())
          .findFirst();
    }

    /** Retries a request to one broker until it responds. */
    <R extends Message> R ask(int broker, int version, Message request, Class<R> type) {
      return cluster.insist(
          () -> cluster.ask(cluster.port(broker), version, request, type), _ -> true);
    }
  }

  /** Queries a broker as a client would, and describes the problem, if any. */
  interface Rule {
    Optional<String> complaint(int broker);

    static Optional<String> expect(Object found, Object expected) {
      return found.equals(expected)
          ? Optional.empty()
          : Optional.of("has %s, not %s".formatted(found, expected));
    }
  }
}
