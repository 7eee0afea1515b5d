package io.barnabas.cli.mirrors;

import io.barnabas.client.mirror.MirrorPace;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/** Formats numbers and lists for the tool's output. A negative number means unknown. */
final class MirrorText {
  private static final int SHOWN_TOPICS = 10;

  private MirrorText() {}

  static String number(long value) {
    return value < 0 ? "-" : Long.toString(value);
  }

  static String duration(long ms) {
    long seconds = Math.round(ms / 1000.0);
    if (seconds < 60) {
      return ms < 0 ? "-" : seconds + "s";
    }
    return seconds < 3600
        ? seconds / 60 + "m" + seconds % 60 + "s"
        : seconds / 3600 + "h" + seconds / 60 % 60 + "m";
  }

  static String progress(long lag, MirrorPace.Estimate pace) {
    if (lag <= 0) {
      return lag == 0 ? "caught up" : "lag unknown";
    }
    if (pace.bytesPerSecond() < 0) {
      return lag + " offsets behind";
    }
    return String.format(
        Locale.ROOT,
        "%d offsets behind, %.2f MB/s, %s",
        lag,
        pace.bytesPerSecond() / 1e6,
        pace.leftMs() < 0
            ? "time left unknown: the lag did not shrink"
            : "about " + duration(pace.leftMs()) + " left");
  }

  static String topics(List<String> names) {
    return names.isEmpty() ? "no topics" : some(names, ", ", SHOWN_TOPICS);
  }

  static String some(List<String> all, String separator, int most) {
    return plain(String.join(separator, all.subList(0, Math.min(most, all.size()))))
        + (all.size() > most ? separator + "and " + (all.size() - most) + " more" : "");
  }

  static void section(PrintStream out, String title, List<String> lines) {
    if (!lines.isEmpty()) {
      out.println(title + ":");
      lines.forEach(it -> out.println("  " + plain(it)));
    }
  }

  /**
   * Replaces control characters. Group names come from the source's clients, and must not inject
   * terminal escape sequences.
   */
  static String plain(String text) {
    return text.replaceAll("\\p{Cc}", "?");
  }
}
