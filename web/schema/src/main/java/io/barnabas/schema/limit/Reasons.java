package io.barnabas.schema.limit;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the first few distinct error reasons, and adds a note if there are more. */
public final class Reasons {
  public static final int MAX = 20;
  private static final String MORE = "Further reasons are left out";

  private final Set<String> reasons = new LinkedHashSet<>();

  public void add(String where, String what) {
    add(Limits.abbreviate(where, 300) + ": " + what);
  }

  public void add(String reason) {
    String shortened = Limits.abbreviate(reason, 800);
    reasons.add(reasons.size() < MAX || reasons.contains(shortened) ? shortened : MORE);
  }

  public void addAll(List<String> others) {
    others.forEach(this::add);
  }

  /** Records an aborted comparison as an incompatibility, because it has proven nothing. */
  public void gaveUp(Budget.Exceeded limit) {
    add("The schemas are too complex to compare: the comparison " + limit.getMessage());
  }

  public boolean isFull() {
    return reasons.size() > MAX;
  }

  public List<String> list() {
    return List.copyOf(reasons);
  }
}
