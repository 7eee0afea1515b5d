package io.barnabas.console.post;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mails to a Postfix that insists on a proper EHLO. It delivers nothing, and holds what it gets.
 */
@Tag("long")
@Timeout(120)
class PostfixTest {
  @TempDir Path folder;

  @Test
  void aStrictServerTakesTheMail() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "Postfix needs root");
    int port =
        IntStream.range(23_025, 24_000).filter(PostfixTest::isFree).findFirst().orElseThrow();
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.createDirectory(folder.resolve("queue"));
    Files.writeString(
        folder.resolve("main.cf"),
        """
        compatibility_level = 3.6
        queue_directory = %1$s/queue
        data_directory = %1$s/data
        myhostname = mail.example.org
        inet_protocols = ipv4
        mynetworks = 127.0.0.0/8
        alias_maps =
        smtpd_peername_lookup = no
        smtpd_helo_required = yes
        smtpd_helo_restrictions = reject_invalid_helo_hostname, reject_non_fqdn_helo_hostname
        """
            .formatted(folder));
    Files.writeString(
        folder.resolve("master.cf"),
        """
        127.0.0.1:%d inet n - n - - smtpd
        cleanup unix n - n - 0 cleanup
        rewrite unix - - n - - trivial-rewrite
        anvil unix - - n - 1 anvil
        proxymap unix - - n - - proxymap
        """
            .formatted(port));
    run("/usr/sbin/postfix -c . start");
    try {
      Post.to(
          new Channel(1, Channel.Kind.EMAIL, "smtp://127.0.0.1:" + port + "/?to=ops@example.org"),
          "Broker 3 is down.");

      assertThat(run("/usr/sbin/postcat -c . queue/incoming/*"))
          .contains("Subject: Barnabas: Broker 3 is down.");
    } finally {
      run("/usr/sbin/postfix -c . stop");
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private String run(String command) throws Exception {
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder("sh", "-c", command.replace("-c .", "-c " + folder))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    int status = process.waitFor();
    String said = Files.readString(output, StandardCharsets.ISO_8859_1);
    assertThat(status).as(said).isZero();
    return said;
  }
}
