package io.barnabas.console.figures;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;

/** The sizes that a console and the broker it runs in must agree on. They follow the heap. */
public final class ConsoleMemory {
  private static final int MB = 1 << 20;

  /** The console's share of the heap, in bytes. */
  public static final long SHARE =
      new ResourceBudget(Runtime.getRuntime().maxMemory(), 1, 1, 1).of(Share.CONSOLE);

  /** The largest message that is sent or becomes a tree, which takes many times this. */
  public static final int MESSAGE_BYTES = Math.clamp(SHARE / 32, 2 * MB, 64 * MB);

  /** The largest message that is read. For the time of one lease it may exceed the share. */
  public static final int READ_BYTES =
      Math.max(
          MESSAGE_BYTES, Math.clamp((Runtime.getRuntime().maxMemory() - 64 * MB) / 16, 0, 16 * MB));

  /** The largest response of a broker, and so the largest stored batch. */
  public static final int RESPONSE_BYTES = Math.clamp(SHARE / 4, READ_BYTES + 2 * MB, 256 * MB);

  private ConsoleMemory() {}
}
