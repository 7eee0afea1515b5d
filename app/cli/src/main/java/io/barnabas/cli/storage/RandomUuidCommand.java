package io.barnabas.cli.storage;

import io.barnabas.cli.Console;
import picocli.CommandLine.Command;

/** {@code kafka-storage.sh random-uuid}. */
@Command(name = "random-uuid", description = "Print a random id for a cluster.")
record RandomUuidCommand(Console console) implements Runnable {
  @Override
  public void run() {
    console.out().println(RandomUuid.next());
  }
}
