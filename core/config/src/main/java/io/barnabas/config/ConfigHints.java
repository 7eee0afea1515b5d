package io.barnabas.config;

import io.barnabas.protocol.NearestName;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Suggests the config that was probably meant. A suggestion with another unit converts the value,
 * and never turns a time into a size.
 */
final class ConfigHints {
  private static final Pattern QUANTITY =
      Pattern.compile("(-?\\d{1,15}(?:\\.\\d{1,6})?) ?([a-zA-Z]*)");

  private static final Pattern SECOND_CONFIG = Pattern.compile("[ ,;][a-z.]++=");

  /** A unit as a multiple of its base, which is ms or bytes. */
  private record Unit(String base, long size) {
    static Optional<Unit> of(String word) {
      return Optional.ofNullable(
          switch (word.toLowerCase(Locale.ROOT)) {
            case "ms", "millis", "milliseconds" -> new Unit("ms", 1);
            case "s", "sec", "secs", "second", "seconds" -> new Unit("ms", 1_000);
            case "m", "min", "mins", "minute", "minutes" -> new Unit("ms", 60_000);
            case "h", "hr", "hrs", "hour", "hours" -> new Unit("ms", 3_600_000);
            case "d", "day", "days" -> new Unit("ms", 86_400_000);
            case "w", "week", "weeks" -> new Unit("ms", 604_800_000);
            case "b", "byte", "bytes", "size" -> new Unit("bytes", 1);
            case "k", "kb", "kib" -> new Unit("bytes", 1L << 10);
            case "mb", "mib" -> new Unit("bytes", 1L << 20);
            case "g", "gb", "gib" -> new Unit("bytes", 1L << 30);
            case "t", "tb", "tib" -> new Unit("bytes", 1L << 40);
            default -> null;
          });
    }

    static Optional<Unit> ofName(String name) {
      return of(name.substring(name.lastIndexOf('.') + 1));
    }

    /**
     * Empty unless the value is a whole number of the wanted unit. A negative number means no limit
     * in every unit.
     */
    Optional<String> convert(String value, Unit wanted) {
      Matcher quantity = QUANTITY.matcher(value.strip());
      if (!quantity.matches()) {
        return Optional.empty();
      }
      String suffix = quantity.group(2);
      return (suffix.isEmpty()
              ? Optional.of(this)
              : of(suffix.equalsIgnoreCase("m") && wanted.base.equals("bytes") ? "mb" : suffix))
          .filter(it -> it.base.equals(wanted.base))
          .map(
              it ->
                  new BigDecimal(quantity.group(1))
                      .multiply(BigDecimal.valueOf(it.size))
                      .divideAndRemainder(BigDecimal.valueOf(wanted.size)))
          .filter(it -> it[1].signum() == 0)
          .map(it -> it[0].signum() < 0 ? "-1" : it[0].toBigInteger().toString());
    }
  }

  private ConfigHints() {}

  /** Returns a known name, followed by the converted value if its unit differs. */
  static Optional<String> forUnknown(ConfigTable table, String name, String value) {
    Optional<Unit> unit = Unit.ofName(name);
    String inBaseUnit =
        unit.map(it -> name.substring(0, name.lastIndexOf('.') + 1) + it.base).orElse(name);
    return Stream.concat(Stream.of(inBaseUnit), ConfigSynonyms.counterparts(inBaseUnit))
        .filter(it -> table.find(it) != null)
        .findFirst()
        .or(
            () ->
                NearestName.among(
                    table.keys().stream()
                        .map(ConfigKey::name)
                        .filter(
                            it ->
                                unit.isEmpty()
                                    || Unit.ofName(it).map(Unit::base).equals(unit.map(Unit::base)))
                        .toList(),
                    name))
        .map(
            known ->
                known
                    + unit.flatMap(
                            from ->
                                Unit.ofName(known)
                                    .filter(to -> !to.equals(from))
                                    .flatMap(to -> from.convert(value, to)))
                        .map(it -> "=" + it)
                        .orElse(""));
  }

  /** The remedy for a value with a unit, such as 7d, or with a second config in it; else empty. */
  static String forValue(String name, String value) {
    if (SECOND_CONFIG.matcher(value).find()) {
      return ". The value seems to include another config: separate configs with commas in --add-config, repeat --config, or use one line each in a file";
    }
    return Unit.ofName(name)
        .filter(_ -> value.strip().matches(".*[a-zA-Z]"))
        .flatMap(it -> it.convert(value, it))
        .map(it -> ". Write it without a unit: " + name + "=" + it)
        .orElse("");
  }
}
