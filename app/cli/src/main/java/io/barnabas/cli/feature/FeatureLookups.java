package io.barnabas.cli.feature;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.Console;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The actions of kafka-features.sh and kafka-storage.sh that need no cluster. */
public final class FeatureLookups {
  private static final String METADATA = KnownFeature.METADATA_VERSION.featureName();

  private FeatureLookups() {}

  public static CommandLine addTo(CommandLine tool, Console console) {
    return tool.addSubcommand(new Mapping(console)).addSubcommand(new Dependencies(console));
  }

  @Command(name = "version-mapping", description = "Show the feature levels of a release.")
  private static final class Mapping implements Runnable {
    private static final List<KnownFeature> KAFKAS_ORDER =
        List.of(
            KnownFeature.TRANSACTION_VERSION,
            KnownFeature.GROUP_VERSION,
            KnownFeature.ELIGIBLE_LEADER_REPLICAS_VERSION,
            KnownFeature.SHARE_VERSION,
            KnownFeature.STREAMS_VERSION);

    private final Console console;

    @Option(
        names = {"--release-version", "-r"},
        paramLabel = "RELEASE",
        description = "A release of Kafka, such as 4.3. The default is the newest.")
    private String release = MetadataVersion.NEWEST.toString();

    Mapping(Console console) {
      this.console = console;
    }

    @Override
    public void run() {
      MetadataVersion version = LevelOptions.version(release);
      boolean hasKraft = version.level() >= MetadataVersion.V3_9_IV0.level();
      console.out().printf("%s=%d (%s)%n", METADATA, version.level(), release);
      console.out().println(FeatureRange.KRAFT_VERSION.name() + "=" + (hasKraft ? 1 : 0));
      KAFKAS_ORDER.forEach(
          it -> console.out().println(it.featureName() + "=" + it.levelAt(version)));
    }
  }

  @Command(name = "feature-dependencies", description = "Show what feature levels require.")
  private static final class Dependencies implements Runnable {
    private final Console console;

    @Option(
        names = {"--feature", "-f"},
        paramLabel = "NAME=LEVEL",
        description = "A level of a feature; may be repeated. Required.")
    private List<String> features = List.of();

    Dependencies(Console console) {
      this.console = console;
    }

    @Override
    public void run() {
      refuse(features.isEmpty(), "--feature is missing, as --feature group.version=1");
      features.stream().map(LevelOptions::parse).forEach(it -> print(it.getKey(), it.getValue()));
    }

    private void print(String name, short level) {
      LevelOptions.check(name, level);
      boolean needsMetadata =
          level > 0 && KnownFeature.forName(name) == KnownFeature.ELIGIBLE_LEADER_REPLICAS_VERSION;
      console
          .out()
          .println(
              text(name, level)
                  + (!needsMetadata
                      ? " has no dependencies."
                      : " requires:\n    " + text(METADATA, MetadataVersion.V4_0_IV1.level())));
    }

    private static String text(String name, short level) {
      String release = name.equals(METADATA) ? " (" + MetadataVersion.nameOf(level) + ")" : "";
      return name + "=" + level + release;
    }
  }
}
