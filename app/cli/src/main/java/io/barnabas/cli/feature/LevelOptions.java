package io.barnabas.cli.feature;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.UsageException;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses the options that name levels of features. */
public final class LevelOptions {
  private static final Pattern LEVEL = Pattern.compile("\\s*([^=\\s]+)\\s*=\\s*(\\d{1,4})\\s*");

  @Option(
      names = {"--release-version", "-r"},
      paramLabel = "RELEASE",
      description = "The levels of a release of Kafka, such as 4.3.")
  private @Nullable String release;

  @Option(
      names = {"--feature", "-f"},
      paramLabel = "NAME=LEVEL",
      description = "The level of one feature; may be repeated.")
  private List<String> features = List.of();

  public boolean areGiven() {
    return release != null || !features.isEmpty();
  }

  /** What the options name; that of the metadata comes first where they name a release. */
  public Map<String, Short> named() {
    return over(release == null ? List.of() : KnownFeature.recordsAt(version(release)));
  }

  /** The records with which a cluster begins; the newest release counts where none is named. */
  public List<FeatureLevelRecord> ofNewCluster() {
    Map<String, Short> levels =
        over(KnownFeature.recordsAt(release == null ? MetadataVersion.NEWEST : version(release)));
    levels.forEach(LevelOptions::check);
    // That one follows from how the voters are named.
    levels.remove(FeatureRange.KRAFT_VERSION.name());
    return levels.entrySet().stream()
        .filter(it -> it.getValue() > 0)
        .map(it -> new FeatureLevelRecord().name(it.getKey()).featureLevel(it.getValue()))
        .toList();
  }

  static void check(String name, short level) {
    FeatureRange range = FeatureRange.find(FeatureRange.ofThisRelease(), name);
    refuse(range.highest() == 0, "there is no feature " + name);
    if (!range.contains(level)) {
      throw new UsageException(
          "%s has the levels %d to %d, not %d"
              .formatted(name, range.lowest(), range.highest(), level));
    }
  }

  private Map<String, Short> over(List<FeatureLevelRecord> defaults) {
    Map<String, Short> levels = new LinkedHashMap<>();
    defaults.forEach(it -> levels.put(it.name(), it.featureLevel()));
    features.stream()
        .map(LevelOptions::parse)
        .forEach(it -> levels.put(it.getKey(), it.getValue()));
    return levels;
  }

  static Map.Entry<String, Short> parse(String feature) {
    Matcher parts = LEVEL.matcher(feature);
    refuse(!parts.matches(), "--feature has the form name=level, not " + feature);
    return Map.entry(parts.group(1), Short.valueOf(parts.group(2)));
  }

  public boolean namesRelease() {
    return release != null;
  }

  public static MetadataVersion version(String text) {
    return MetadataVersion.parse(text)
        .orElseThrow(
            () ->
                new UsageException(
                    "there is no release %s here: name one from %s to %s"
                        .formatted(text, MetadataVersion.OLDEST, MetadataVersion.NEWEST)));
  }
}
