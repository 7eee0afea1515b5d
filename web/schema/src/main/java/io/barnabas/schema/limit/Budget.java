package io.barnabas.schema.limit;

/**
 * Aborts work that takes too many steps or nests too deeply. It counts steps instead of time, so
 * all nodes reach the same result.
 */
public final class Budget {
  /** Thrown when a limit is exceeded. The message names the limit. */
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

  /**
   * Enforces an additional limit on retained objects. {@code what} is a plural noun for the error
   * message.
   */
  public void limit(int amount, int limit, String what) {
    if (amount > limit) {
      throw new Exceeded(limit + " " + what);
    }
  }

  /** Enters a nesting level, which costs one step. */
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
