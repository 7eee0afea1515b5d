package io.barnabas.observability.status;

import java.util.List;
import java.util.Optional;

/**
 * What is about to happen to a log directory that is filling up.
 *
 * @param secondsLeft until it is full at the present rates; -1 if that is not in sight
 * @param fillers the topics that fill it, the fastest first, or {@link #OTHER_FILES}
 * @param refused the topics whose writes are refused so that others go on
 */
public record DiskOutlook(
    String path, long secondsLeft, List<String> fillers, List<String> refused) {
  /** No topic's name has a space. */
  public static final String OTHER_FILES = "other files";

  private static final int NAMED = 3;

  public boolean isTroubled() {
    return secondsLeft >= 0 || !refused.isEmpty();
  }

  /** The first few of the topics that are refused, or else of those that fill the disk. */
  public String culprits() {
    List<String> all = refused.isEmpty() ? fillers : refused;
    return String.join(", ", all.subList(0, Math.min(NAMED, all.size())))
        + (all.size() > NAMED ? ", ..." : "");
  }

  /** A line of a {@link TaskStatus}. */
  public Optional<String> finding() {
    if (!refused.isEmpty()) {
      return Optional.of(
          "%s is almost full. Writes are refused for the topics that fill it: %s. Lower their retention.bytes or retention.ms, or add disk space."
              .formatted(path, culprits()));
    }
    return Optional.of(
            TaskStatus.RISK
                + "%s will be full in about %s. It is filled by: %s."
                    .formatted(path, inWords(secondsLeft), culprits()))
        .filter(_ -> secondsLeft >= 0);
  }

  private static String inWords(long seconds) {
    if (seconds < 120) {
      return seconds + " s";
    }
    if (seconds < 2 * 3_600) {
      return seconds / 60 + " min";
    }
    return seconds < 2 * 86_400 ? seconds / 3_600 + " h" : seconds / 86_400 + " days";
  }
}
