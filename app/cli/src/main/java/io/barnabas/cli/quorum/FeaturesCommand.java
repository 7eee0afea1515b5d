package io.barnabas.cli.quorum;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.feature.FeatureLookups;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ApiVersionsResponse.FinalizedFeatureKey;
import io.barnabas.protocol.message.ApiVersionsResponse.SupportedFeatureKey;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-features.sh. */
@Command(
    name = "kafka-features.sh",
    sortOptions = false,
    customSynopsis = "kafka-features.sh --bootstrap-server HOST:PORT ACTION [OPTION]...",
    description = "Shows and changes the levels of a cluster's features.",
    footer = {
      "",
      "Examples:",
      "  kafka-features.sh --bootstrap-server localhost:9092 describe",
      "  kafka-features.sh --bootstrap-server localhost:9092 upgrade --release-version 4.4"
    })
public final class FeaturesCommand implements Callable<Integer> {

  private final Console console;
  @Mixin private final NodeConnection connection = new NodeConnection();

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "A properties file with settings for the client.")
  private @Nullable Path config;

  private FeaturesCommand(Console console) {
    this.console = console;
  }

  /** The command with its actions. */
  public static CommandLine create(Console console) {
    FeaturesCommand features = new FeaturesCommand(console);
    return FeatureLookups.addTo(new CommandLine(features), console)
        .addSubcommand(new Describe(features))
        .addSubcommand("upgrade", new FeatureChange.Move(features, "upgrade"))
        .addSubcommand("downgrade", new FeatureChange.Move(features, "downgrade"))
        .addSubcommand(new FeatureChange.Disable(features));
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(FeaturesCommand::create, arguments);
  }

  @Override
  public Integer call() {
    throw new UsageException(
        "say what to do: describe, upgrade, downgrade or disable; or look up version-mapping or feature-dependencies");
  }

  Console console() {
    return console;
  }

  UpdateFeaturesResponse update(UpdateFeaturesRequest request) {
    return connection.ask(
        request,
        UpdateFeaturesResponse.class,
        it -> it.errorCode() != ErrorCode.NOT_CONTROLLER.code(),
        config);
  }

  private void describe(@Nullable Integer nodeId) {
    ApiVersionsResponse answer = connection.apiVersions(nodeId, config);
    answer.supportedFeatures().stream()
        .sorted(Comparator.comparing(SupportedFeatureKey::name))
        .forEach(feature -> print(answer, feature));
  }

  private void print(ApiVersionsResponse answer, SupportedFeatureKey feature) {
    short level =
        answer.finalizedFeatures().stream()
            .filter(finalized -> finalized.name().equals(feature.name()))
            .map(FinalizedFeatureKey::maxVersionLevel)
            .findFirst()
            .orElse((short) 0);
    console
        .out()
        .printf(
            "Feature: %s\tSupportedMinVersion: %s\tSupportedMaxVersion: %s\tFinalizedVersionLevel: %s\tEpoch: %d%n",
            feature.name(),
            level(feature.name(), feature.minVersion()),
            level(feature.name(), feature.maxVersion()),
            level(feature.name(), level),
            answer.finalizedFeaturesEpoch());
  }

  private static String level(String feature, short level) {
    return feature.equals(KnownFeature.METADATA_VERSION.featureName())
        ? MetadataVersion.nameOf(level)
        : Short.toString(level);
  }

  @Command(name = "describe", description = "Show each feature and its level.")
  private static final class Describe implements Runnable {
    private final FeaturesCommand features;

    @Option(names = "--node-id", paramLabel = "ID", description = "Ask this node, not any.")
    private @Nullable Integer nodeId;

    Describe(FeaturesCommand features) {
      this.features = features;
    }

    @Override
    public void run() {
      features.describe(nodeId);
    }
  }
}
