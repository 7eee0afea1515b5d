package io.barnabas.observability.export;

/**
 * How much came in a second, averaged with less weight for what is longer ago, as Kafka's meters do
 * it.
 */
final class MovingRate {
  /** How long one step is. */
  static final int STEP_SECONDS = 5;

  private static final double SECONDS_IN_MINUTE = 60;

  private final double weight;
  private double perSecond;
  private boolean begun;

  MovingRate(int minutes) {
    weight = 1 - Math.exp(-STEP_SECONDS / SECONDS_IN_MINUTE / minutes);
  }

  /** A step is over, in which so much came. */
  void step(long came) {
    double current = (double) came / STEP_SECONDS;
    perSecond = begun ? perSecond + weight * (current - perSecond) : current;
    begun = true;
  }

  double perSecond() {
    return perSecond;
  }
}
