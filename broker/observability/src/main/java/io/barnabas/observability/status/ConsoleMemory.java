package io.barnabas.observability.status;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;

/** Size limits shared by the console and the broker that hosts it. They scale with the heap. */
public final class ConsoleMemory {
  private static final int MB = 1 << 20;

  /** The console's share of the heap, in bytes. */
  public static final long SHARE =
      new ResourceBudget(Runtime.getRuntime().maxMemory(), 1, 1, 1).of(Share.CONSOLE);

  /**
   * The largest message that the console sends or parses into a tree. A tree takes many times the
   * message's size.
   */
  public static final int MESSAGE_BYTES = Math.clamp(SHARE / 32, 2 * MB, 64 * MB);

  /**
   * The largest message that the console reads. A read may exceed {@link #SHARE} while it holds its
   * memory lease.
   */
  public static final int READ_BYTES =
      Math.max(
          MESSAGE_BYTES, Math.clamp((Runtime.getRuntime().maxMemory() - 64 * MB) / 16, 0, 16 * MB));

  /**
   * The largest broker response that the console accepts, and therefore the largest stored batch
   * that it can read.
   */
  public static final int RESPONSE_BYTES = Math.clamp(SHARE / 4, READ_BYTES + 2 * MB, 256 * MB);

  private ConsoleMemory() {}
}
