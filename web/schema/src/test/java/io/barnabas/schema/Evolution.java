package io.barnabas.schema;

import io.barnabas.property.Draw;

/**
 * Draws the random choices that generate a schema, each keyed by its place in the schema. Two
 * evolutions of one seed agree on most choices, so their schemas resemble two versions.
 */
record Evolution(long shared, long own, double change) {
  static Evolution first(long seed) {
    return new Evolution(seed, 0, 0);
  }

  Evolution next(Draw draw) {
    return new Evolution(shared, draw.index(Integer.MAX_VALUE) + 1L, draw.oneOf(0.03, 0.08, 0.15));
  }

  Draw at(String place) {
    long seed = shared + place.hashCode() * 0x9E3779B97F4A7C15L;
    return new Draw(new Draw(seed ^ own).chance(change) ? seed + own : seed);
  }

  boolean chance(String place, double probability) {
    return at(place).chance(probability);
  }

  String oneOf(String place, String... choices) {
    return at(place).oneOf(choices);
  }
}
