package io.barnabas.simulator.mixed;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.cluster.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A seed's second cluster, and the steps of the {@link Migration} to it.
 *
 * @param hasCollidingIds whether the second cluster gives out producer ids before its link exists
 */
public record Mirroring(
    Mix second, boolean hasCollidingIds, Move out, Optional<Mishap> mishap, Optional<Move> back) {
  /** The events that occur during mirroring, and whether it ends in a failover or a cutover. */
  public record Move(List<Event> events, boolean isFailover) {
    static Move any(SeededRandomness chance, int failoversPerMille) {
      return new Move(
          Stream.generate(() -> chance.oneOf(List.of(Event.values())))
              .limit(chance.nextInt(7))
              .toList(),
          chance.chance(failoversPerMille));
    }
  }

  public enum Event {
    DELETE_RECORDS,
    NEW_TOPIC,
    NEW_PARTITION,
    COMMIT,
    PAUSE,
    LOCAL_WRITE,
    CATCH_UP,
    PURGE,
    REPLAY,
    EARLY_CLIENT
  }

  /** The ways in which {@link SourceDivergence} makes the source diverge from the mirror. */
  public enum Mishap {
    UNCLEAN_ELECTION,
    RECREATED_TOPIC
  }

  List<String> traits() {
    List<String> traits = new ArrayList<>();
    second.featureNames().forEach(it -> traits.add("second " + it));
    traits.add(out.isFailover() ? "out by FAILOVER" : "out by CUTOVER");
    back.ifPresent(it -> traits.add(it.isFailover() ? "back by FAILOVER" : "back by CUTOVER"));
    mishap.ifPresent(it -> traits.add("mishap " + it));
    return traits;
  }

  static Mirroring any(SeededRandomness chance, Mix first) {
    return new Mirroring(
        Mix.of(chance.nextLong(), chance.chance(400)).after(first),
        chance.chance(600),
        Move.any(chance, 500),
        Optional.of(chance.oneOf(List.of(Mishap.values()))).filter(_ -> chance.chance(350)),
        Optional.of(Move.any(chance, 200)).filter(_ -> chance.chance(700)));
  }
}
