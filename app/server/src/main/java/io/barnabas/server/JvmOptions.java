package io.barnabas.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the options in the environment that today's JVM no longer knows, such as {@code
 * -XX:PermSize=128m}. Guides for Kafka are full of them. The start script tells the JVM to go on
 * without.
 */
final class JvmOptions {
  private static final List<String> VARIABLES =
      List.of("KAFKA_HEAP_OPTS", "KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_OPTS");

  private static final Pattern OPTION = Pattern.compile("-XX:[+-]?(\\w+)\\S*");

  private JvmOptions() {}

  /** One line that names them all. */
  static Optional<String> warning(Map<String, String> environment) {
    List<MatchResult> options =
        VARIABLES.stream()
            .flatMap(name -> OPTION.matcher(environment.getOrDefault(name, "")).results())
            .toList();
    // Asking costs a start some 20 ms, so only what somebody has set is asked for.
    return options.isEmpty() ? Optional.empty() : warning(options, isKnown());
  }

  private static Optional<String> warning(List<MatchResult> options, Predicate<String> isKnown) {
    List<String> unknown =
        options.stream()
            .filter(option -> !isKnown.test(option.group(1)))
            .map(MatchResult::group)
            .toList();
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "This JVM does not know %s and ignores it; see KAFKA_HEAP_OPTS and KAFKA_OPTS"
                .formatted(String.join(", ", unknown)));
  }

  private static Predicate<String> isKnown() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return name -> {
      try {
        jvm.getVMOption(name);
        return true;
      } catch (IllegalArgumentException unknown) {
        return false;
      }
    };
  }
}
