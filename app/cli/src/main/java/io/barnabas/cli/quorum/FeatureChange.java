package io.barnabas.cli.quorum;

import io.barnabas.cli.UsageException;
import io.barnabas.cli.feature.LevelOptions;
import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.metadata.controller.node.FeatureUpdate;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Changes levels for {@code kafka-features.sh}, and says so as Kafka's tool does. */
abstract sealed class FeatureChange implements Runnable {
  private final FeaturesCommand tool;
  private final String verb;

  @Option(names = "--dry-run", description = "Only say whether it can be done.")
  private boolean dryRun;

  @Option(names = "--unsafe", description = "Accept that a downgrade loses metadata.")
  private boolean unsafe;

  private FeatureChange(FeaturesCommand tool, String verb) {
    this.tool = tool;
    this.verb = verb;
  }

  abstract SortedMap<String, Short> wanted();

  /** The end of a sentence about a feature. */
  abstract String goal(short level);

  boolean isUpgrade() {
    return verb.equals("upgrade");
  }

  @Override
  public void run() {
    SortedMap<String, Short> levels = wanted();
    if (levels.isEmpty()) {
      throw new UsageException("name at least one feature to " + verb);
    }
    UpdateFeaturesResponse answer = tool.update(request(levels));
    ErrorCode error = ServerErrorException.codeOf(answer.errorCode());
    PrintStream out = tool.console().out();
    if (error != ErrorCode.NONE) {
      String why = Objects.requireNonNullElse(answer.errorMessage(), error.message());
      levels.forEach(
          (name, level) ->
              out.printf(
                  "%s not %s %s%s. %s%n", dryRun ? "Can" : "Could", verb, name, goal(level), why));
      throw new ClientException("%d out of %<d operation(s) failed.".formatted(levels.size()));
    }
    levels.forEach(
        (name, level) ->
            out.printf("%s %s %sd%s.%n", name, dryRun ? "can be" : "was", verb, goal(level)));
  }

  private UpdateFeaturesRequest request(Map<String, Short> levels) {
    byte downgrade = unsafe ? FeatureUpdate.UNSAFE_DOWNGRADE : FeatureUpdate.SAFE_DOWNGRADE;
    byte type = isUpgrade() ? FeatureUpdate.UPGRADE : downgrade;
    return new UpdateFeaturesRequest()
        .validateOnly(dryRun)
        .featureUpdates(
            levels.entrySet().stream()
                .map(
                    it ->
                        new FeatureUpdateKey()
                            .feature(it.getKey())
                            .maxVersionLevel(it.getValue())
                            .upgradeType(type))
                .toList());
  }

  /** {@code upgrade} and {@code downgrade}. */
  @Command(description = "Give features other levels, if all nodes can run at them.")
  static final class Move extends FeatureChange {
    @Mixin private final LevelOptions levels = new LevelOptions();

    @Option(
        names = "--metadata",
        paramLabel = "RELEASE",
        description = "The level of metadata.version alone, such as 4.3.")
    private @Nullable String metadata;

    Move(FeaturesCommand tool, String verb) {
      super(tool, verb);
    }

    @Override
    SortedMap<String, Short> wanted() {
      SortedMap<String, Short> wanted = new TreeMap<>(levels.named());
      if (isUpgrade() && levels.namesRelease()) {
        wanted.values().removeIf(level -> level == 0);
      }
      if (metadata != null) {
        wanted.put(
            KnownFeature.METADATA_VERSION.featureName(), LevelOptions.version(metadata).level());
      }
      return wanted;
    }

    @Override
    String goal(short level) {
      return " to " + level;
    }
  }

  /** {@code disable}. */
  @Command(name = "disable", description = "Switch features off.")
  static final class Disable extends FeatureChange {
    @Option(names = "--feature", paramLabel = "NAME", description = "A feature; may be repeated.")
    private List<String> features = List.of();

    Disable(FeaturesCommand tool) {
      super(tool, "disable");
    }

    @Override
    SortedMap<String, Short> wanted() {
      SortedMap<String, Short> wanted = new TreeMap<>();
      features.forEach(name -> wanted.put(name, (short) 0));
      return wanted;
    }

    @Override
    String goal(short level) {
      return "";
    }
  }
}
