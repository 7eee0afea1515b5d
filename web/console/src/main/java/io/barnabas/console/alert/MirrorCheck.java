package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.observability.status.MirrorLinkMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the mirror links that have failed or are lagging on this broker. */
final class MirrorCheck {
  static final long MAX_LAG_MS = 300_000;

  private static final Set<Kind> KINDS =
      Set.of(Kind.MIRROR_FAILED, Kind.MIRROR_LINK, Kind.MIRROR_LAG);

  private MirrorCheck() {}

  static boolean checks(Finding finding) {
    return KINDS.contains(finding.kind());
  }

  static List<Finding> findings(List<MirrorLinkMetrics> links) {
    List<Finding> found = new ArrayList<>();
    for (MirrorLinkMetrics it : links) {
      if (it.partitions().failed() > 0) {
        found.add(
            new Finding(Kind.MIRROR_FAILED, it.link(), it.partitions().failed(), 0, it.failure()));
      }
      if (!it.problem().isEmpty()) {
        found.add(new Finding(Kind.MIRROR_LINK, it.link(), 0, 0, it.problem()));
      }
      if (it.maxLagMs() > MAX_LAG_MS) {
        found.add(new Finding(Kind.MIRROR_LAG, it.link(), 0, it.maxLagMs() / 1000, ""));
      }
    }
    return found;
  }
}
