package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdvertisedHostTest {
  /** Runs in a child JVM, because a JVM reads the name of its hosts file only once. */
  public static void main(String[] arguments) {
    System.out.println(
        AdvertisedHost.of(BrokerConfig.parse(Map.of(), new HostDefaults(1, "data"))));
  }

  @Test
  void aListenerWithoutAHostIsAdvertisedUnderTheFullName(@TempDir Path folder) throws Exception {
    String own = new ProcessBuilder("uname", "-n").start().inputReader().readLine();
    Path hosts =
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 node.example.org " + own + "\n");
    Process jvm =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName())
            .redirectErrorStream(true)
            .start();

    assertThat(jvm.inputReader().lines()).contains("node.example.org");
  }
}
