package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An earlier Barnabas release.
 *
 * @param home its unpacked archive
 */
public record PreviousRelease(Path home) implements Make {
  /** The commit of the first release. */
  public static final String FIRST = "105020b3";

  /** 0.5.0, for the tests of its upgrade steps too. */
  public static final String FIRST_WITH_SCHEDULING = "3954c6176e94fe9371680c63d200304314cace2a";

  /** Returns the latest release's short commit hash, as used in the names of its archived files. */
  static String name() throws IOException {
    return commit().substring(0, FIRST.length());
  }

  /** The latest release's commit. */
  public static String commit() throws IOException {
    return Files.readString(Path.of("../../build/previous-release")).strip();
  }

  public static PreviousRelease build() throws IOException {
    return build(commit());
  }

  /** Builds the release from the Git history. The first call in a checkout takes minutes. */
  public static synchronized PreviousRelease build(String commit) throws IOException {
    Process script =
        new ProcessBuilder("./previous-release", commit).redirectErrorStream(true).start();
    List<String> output = script.inputReader().lines().toList();
    assertThat(script.onExit().join().exitValue()).as("%s", output).isZero();
    return new PreviousRelease(Path.of(output.getLast()));
  }

  @Override
  public List<String> prepare(BrokerSettings settings, String java, List<String> commonOptions)
      throws IOException {
    Path file =
        Files.writeString(settings.folder().resolve("broker.properties"), settings.properties());
    List<String> main = List.of("-cp", classPath(), "kafka.Kafka", file.toString());
    return Stream.of(List.of(java), commonOptions, settings.jvmOptions(), main)
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public Command storageTool(List<String> arguments) throws IOException {
    return tool("io.barnabas.cli.storage.StorageCommand", arguments);
  }

  public Command tool(String mainClass, List<String> arguments) throws IOException {
    return Command.java(classPath(), mainClass, "", arguments);
  }

  private String classPath() {
    return home.resolve("libs/*") + ":" + home.resolve("libs/zookeeper/*");
  }
}
