package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.observability.status.ObservedBroker;
import java.util.List;
import java.util.Map;

/** Finds the limits of this node that are nearly reached. */
final class LimitCheck {
  private LimitCheck() {}

  static boolean checks(Finding finding) {
    return finding.kind() == Kind.NEAR_LIMIT && !DiskLimitCheck.checks(finding);
  }

  static List<Finding> findings(Map<String, Long> usedPercents) {
    return usedPercents.entrySet().stream()
        .filter(it -> it.getValue() >= ObservedBroker.NEAR_LIMIT_PERCENT)
        .map(it -> Finding.of(Kind.NEAR_LIMIT, it.getKey(), it.getValue()))
        .toList();
  }
}
