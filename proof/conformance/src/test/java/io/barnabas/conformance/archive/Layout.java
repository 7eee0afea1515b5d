package io.barnabas.conformance.archive;

import io.barnabas.conformance.broker.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Imitates an unpacked release archive, so that tests need not build one. */
public record Layout(Path home) {
  private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath().normalize();

  /**
   * Fills the folder with the scripts, the config files, this JVM and the test's own class path.
   */
  public static Layout in(Path home, int port) throws IOException {
    for (String folder : List.of("bin", "config")) {
      Files.createDirectories(home.resolve(folder));
      try (Stream<Path> files = Files.list(CHECKOUT.resolve(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.copy(file, home.resolve(folder).resolve(file.getFileName()));
          home.resolve(folder).resolve(file.getFileName()).toFile().setExecutable(true);
        }
      }
    }
    Files.writeString(
        home.resolve("config/server.properties"),
        "\nport=" + port + "\nconsole.port=-1\n",
        StandardOpenOption.APPEND);
    Files.createSymbolicLink(home.resolve("runtime"), Path.of(System.getProperty("java.home")));
    Path libs = Files.createDirectory(home.resolve("libs"));
    List<String> names = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path path = Path.of(entry).toAbsolutePath();
      if (Files.exists(path) && !path.endsWith("test-classes")) {
        names.add(names.size() + "-" + path.getFileName());
        Files.createSymbolicLink(libs.resolve(names.getLast()), path);
      }
    }
    Files.writeString(libs.resolve("class-path"), String.join(":", names));
    Files.createFile(libs.resolve("complete"));
    return new Layout(home);
  }

  /** Runs a shell command in the folder. */
  public Command typed(String line) throws IOException {
    return Command.run("", List.of("sh", "-c", "cd \"$0\" || exit\n" + line, home.toString()));
  }

  /** Stops the broker and waits for it to exit, since it writes to the folder until then. */
  public void stop() throws IOException {
    typed("while bin/kafka-server-stop.sh; do sleep 0.1; done");
  }
}
