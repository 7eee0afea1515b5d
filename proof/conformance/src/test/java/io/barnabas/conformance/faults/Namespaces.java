package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a program that uses {@link Machine}s in new Linux namespaces, so that no process, link or
 * mount outlives it.
 */
final class Namespaces {
  private static final String APART =
      "unshare --net --mount --pid --fork --kill-child --mount-proc";
  private static final String AS_ROUTER =
      "mount -t tmpfs none /run; ip link set lo up; echo 1 > /proc/sys/net/ipv4/ip_forward; exec \"$@\"";

  private Namespaces() {}

  /**
   * Runs the program with the folder as its first argument, prints its output, and asserts that it
   * succeeds.
   */
  static void run(Class<?> main, Path folder, String... arguments)
      throws IOException, InterruptedException {
    assumeTrue(
        Command.run("", List.of("sh", "-c", APART + " which ip iptables mkfs.xfs strace"))
                .exitCode()
            == 0,
        "needs root, iproute2, iptables, xfsprogs and strace");
    List<String> command = new ArrayList<>(List.of(APART.split(" ")));
    command.addAll(List.of("sh", "-ec", AS_ROUTER, "router"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.add(folder.toString());
    command.addAll(List.of(arguments));
    Path output = folder.resolve("output");
    Process run =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(run.waitFor()).as("the nodes' logs are in %s", folder).isZero();
    } finally {
      run.destroyForcibly();
      System.out.print(Files.readString(output));
    }
  }
}
