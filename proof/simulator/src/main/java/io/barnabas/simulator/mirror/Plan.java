package io.barnabas.simulator.mirror;

import io.barnabas.environment.simulated.SeededRandomness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps of one seed.
 *
 * @param hasCollidingIds whether the second cluster gives out producer ids before its link exists
 */
public record Plan(
    boolean hasCollidingIds, Move out, Optional<Mishap> mishap, Optional<Move> back) {
  /** What happens while a link copies, and how that ends. */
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
    CATCH_UP
  }

  /** What happens to the source on a bad day. */
  public enum Mishap {
    UNCLEAN_ELECTION,
    RECREATED_TOPIC,
    DELETED_BEFORE_COPIED
  }

  public static Plan of(long seed) {
    SeededRandomness chance = new SeededRandomness(~seed).fork();
    return new Plan(
        chance.chance(600),
        Move.any(chance, 500),
        Optional.of(chance.oneOf(List.of(Mishap.values()))).filter(_ -> chance.chance(350)),
        Optional.of(Move.any(chance, 200)).filter(_ -> chance.chance(700)));
  }
}
