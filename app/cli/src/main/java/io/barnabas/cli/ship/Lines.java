package io.barnabas.cli.ship;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Lines that were read together.
 *
 * @param next the place behind them
 */
record Lines(List<Line> all, Place next) {
  /**
   * A line without its ending.
   *
   * @param end the offset behind its ending
   */
  record Line(ByteBuffer text, long end) {}

  static Lines noneAt(Place place) {
    return new Lines(List.of(), place);
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  Lines in(Generation file) {
    return new Lines(all, next.in(file));
  }
}
