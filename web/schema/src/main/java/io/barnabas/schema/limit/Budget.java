package io.barnabas.schema.limit;

/** Ends work that takes too many steps or nests too deeply. It counts, so all nodes agree. */
public final class Budget {
  /** The message names the limit. */
  public static final class Exceeded extends RuntimeException {
    Exceeded(String limit) {
      super("exceeds the limit of " + limit, null, false, false);
    }
  }

  private final long maxSteps;
  private final int maxDepth;
  private long steps;
  private int depth;

  public Budget(long maxSteps, int maxDepth) {
    this.maxSteps = maxSteps;
    this.maxDepth = maxDepth;
  }

  public void spend(long count) {
    steps += count;
    if (steps > maxSteps) {
      throw new Exceeded(maxSteps + " steps");
    }
  }

  /** A further limit, on something that the work holds. {@code what} is a plural. */
  public void limit(int amount, int limit, String what) {
    if (amount > limit) {
      throw new Exceeded(limit + " " + what);
    }
  }

  /** Takes one step, a level down. */
  public void enter() {
    spend(1);
    if (++depth > maxDepth) {
      throw new Exceeded(maxDepth + " nested levels");
    }
  }

  public void leave() {
    depth--;
  }
}
