package io.barnabas.cli.storage;

import io.barnabas.cli.Console;
import io.barnabas.client.ClientException;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.directory.DirectorySurvey;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-storage.sh give-up}. */
@Command(
    name = "give-up",
    description =
        "Stop waiting for a missing log directory. Partitions without another replica begin empty.")
final class GiveUpCommand implements Runnable {
  private final Console console;

  @Option(
      names = {"--config", "-c"},
      paramLabel = "FILE",
      required = true,
      description = "The broker's server.properties. Required.")
  private Path config = Path.of("");

  @Option(
      names = "--log-dir",
      paramLabel = "PATH",
      required = true,
      description = "The directory, as the broker's log names it. Required.")
  private Path directory = Path.of("");

  GiveUpCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    DirectorySurvey survey = LogDirectories.survey(ServerConfigFile.read(config));
    try {
      if (!survey.giveUp(new NioVolume(), directory)) {
        throw new ClientException(
            "%s is not among the missing log directories %s. To give up a disk that can still be read, unmount it or take it out of log.dirs first"
                .formatted(directory, survey.missing().values()));
      }
    } catch (IOException e) {
      throw new ClientException("can't write to the other log directories: " + e, e);
    }
    console
        .out()
        .printf(
            "Gave up %s. If the broker has used it since its start, restart the broker.%n",
            directory);
  }
}
