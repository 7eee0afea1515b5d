package io.barnabas.property;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Generates values from a seed. Bounds are inclusive. Numbers and sizes favour their bounds and
 * small magnitudes, which a uniform choice from a wide range would never reach.
 */
public final class Draw {
  private static final int SURROGATES = Character.MAX_SURROGATE - Character.MIN_SURROGATE + 1;

  private final SplittableRandom random;

  public Draw(long seed) {
    random = new SplittableRandom(seed);
  }

  public boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  public boolean anyBoolean() {
    return random.nextBoolean();
  }

  public byte anyByte() {
    return (byte) longIn(Byte.MIN_VALUE, Byte.MAX_VALUE);
  }

  public int anyInt() {
    return intIn(Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  public long anyLong() {
    return longIn(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  public int intIn(int min, int max) {
    return (int) longIn(min, max);
  }

  public long longIn(long min, long max) {
    if (chance(0.1)) {
      return Math.clamp(oneOf(min, min + 1, -1L, 0L, 1L, max - 1, max), min, max);
    }
    long value = uniform(min, max);
    if (anyBoolean()) {
      return value;
    }
    long origin = Math.clamp(0L, min, max);
    int bits = Long.SIZE - Long.numberOfLeadingZeros(Math.abs(value - origin) | 1);
    return origin + ((value - origin) >> random.nextInt(bits));
  }

  /** A number from 0 to {@code count - 1}, each equally likely. */
  public int index(int count) {
    return random.nextInt(count);
  }

  public <T> T oneOf(List<T> choices) {
    return choices.get(index(choices.size()));
  }

  @SafeVarargs
  public final <T> T oneOf(T... choices) {
    return choices[index(choices.length)];
  }

  public <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int left = intIn(minSize, maxSize); left > 0; left--) {
      list.add(element.get());
    }
    return list;
  }

  /** Draws up to {@code maxDraws} elements and returns the distinct ones, in drawing order. */
  public <T> Set<T> set(int maxDraws, Supplier<T> element) {
    return new LinkedHashSet<>(list(0, maxDraws, element));
  }

  public byte[] bytes(int minLength, int maxLength) {
    byte[] bytes = new byte[intIn(minLength, maxLength)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = anyByte();
    }
    return bytes;
  }

  /** Well-formed text of up to {@code maxCodePoints} code points, from all of Unicode. */
  public String text(int maxCodePoints) {
    int highest = oneOf(0x7f, 0x7ff, 0xffff - SURROGATES, Character.MAX_CODE_POINT - SURROGATES);
    StringBuilder text = new StringBuilder();
    for (int point : list(0, maxCodePoints, () -> intIn(0, highest))) {
      text.appendCodePoint(point < Character.MIN_SURROGATE ? point : point + SURROGATES);
    }
    return text.toString();
  }

  private long uniform(long min, long max) {
    if (max < Long.MAX_VALUE) {
      return random.nextLong(min, max + 1);
    }
    return min == Long.MIN_VALUE ? random.nextLong() : random.nextLong(min - 1, max) + 1;
  }
}
