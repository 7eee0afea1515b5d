package io.barnabas.cli.ship;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Lines that were read together.
 *
 * @param next the place behind them
 * @param isFull whether the file may have more lines already
 */
record Lines(List<Line> all, Place next, boolean isFull) {
  /**
   * A line without its ending.
   *
   * @param end the offset behind its ending
   */
  record Line(ByteBuffer text, long end) {}

  static Lines noneAt(Place place) {
    return new Lines(List.of(), place, false);
  }

  boolean isEmpty() {
    return all.isEmpty();
  }
}
