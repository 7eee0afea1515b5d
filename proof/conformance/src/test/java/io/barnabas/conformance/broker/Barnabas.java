package io.barnabas.conformance.broker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The broker of this house, as the build has left it.
 *
 * @param hasFeatures false leaves the assembly, backup and mirroring off the class path
 */
record Barnabas(boolean hasFeatures) implements Make {
  /**
   * A small machine would have one. With three, two shards that are not the home shard talk too.
   */
  private static final int SHARDS = Integer.getInteger("conformance.shards", 3);

  @Override
  public List<String> prepare(BrokerSettings settings, String java, List<String> commonOptions)
      throws IOException {
    Path properties = settings.folder().resolve("broker.properties");
    Files.writeString(properties, settings.properties());
    List<String> command = new ArrayList<>(List.of(java));
    command.addAll(commonOptions);
    command.addAll(SharedClasses.of(hasFeatures ? "barnabas" : "node"));
    command.addAll(settings.jvmOptions());
    command.addAll(
        List.of(
            "-cp",
            hasFeatures ? ClassPath.ofBroker() : ClassPath.withoutFeatures(),
            "kafka.Kafka"));
    command.add(properties.toString());
    command.addAll(List.of("--override", "num.worker.threads=" + SHARDS));
    return command;
  }

  @Override
  public Command storageTool(List<String> arguments) throws IOException {
    return Tools.ofBarnabas("io.barnabas.cli.storage.StorageCommand", arguments);
  }
}
