package io.barnabas.console.alert;

import io.barnabas.console.group.LagTrend;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Alerts grouped for display: many alerts of the same kind collapse into one line. */
public record FoldedAlerts(List<Alert> single, List<Fold> folded) {
  private static final int MAX_SINGLE = 2;
  private static final int EXAMPLES = 3;

  /** The alerts of one kind. For lag alerts, {@code kind} has the group's trend as a suffix. */
  public record Fold(String kind, int count, List<Alert> examples) {}

  public static FoldedAlerts of(List<Alert> alerts, Function<String, LagTrend> trends) {
    FoldedAlerts all = new FoldedAlerts(new ArrayList<>(), new ArrayList<>());
    alerts.stream()
        .collect(
            Collectors.groupingBy(
                it -> kindOf(it, trends), LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (kind, same) -> {
              if (same.size() > MAX_SINGLE) {
                all.folded.add(new Fold(kind, same.size(), same.subList(0, EXAMPLES)));
              } else {
                all.single.addAll(same);
              }
            });
    return all;
  }

  public static String kindOf(Alert alert, Function<String, LagTrend> trends) {
    return alert.kind().equals(Finding.Kind.GROUP_BEHIND.name())
        ? alert.kind() + "." + trends.apply(alert.about())
        : alert.kind();
  }
}
