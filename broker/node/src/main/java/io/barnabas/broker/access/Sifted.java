package io.barnabas.broker.access;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Parts what a request asks for into what its sender may do, and the rest. */
public record Sifted<T>(List<T> allowed, List<T> refused) {
  public static <T> Sifted<T> of(List<T> asked, Predicate<T> isAllowed) {
    Sifted<T> sifted = new Sifted<>(new ArrayList<>(), new ArrayList<>());
    for (T one : asked) {
      (isAllowed.test(one) ? sifted.allowed : sifted.refused).add(one);
    }
    return sifted;
  }

  /** The answers of both, the refused ones last. */
  public static <R> List<R> together(List<R> answers, List<R> refusals) {
    if (refusals.isEmpty()) {
      return answers;
    }
    List<R> all = new ArrayList<>(answers);
    all.addAll(refusals);
    return all;
  }
}
