package io.barnabas.conformance.operation;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Plays the machines kafka1 to kafka4 with an sshd of its own. Each is a loopback address with its
 * own home folder. Keys and settings are made here; those of the user and the system are not read.
 */
final class Machines implements AutoCloseable {
  private static final String SSHD = "/usr/sbin/sshd";
  private static final String SERVER =
      """
      Port %1$d
      ListenAddress kafka1
      ListenAddress kafka2
      ListenAddress kafka3
      ListenAddress kafka4
      HostKey %2$s/key
      AuthorizedKeysFile %2$s/key.pub
      AuthenticationMethods publickey
      PidFile none
      StrictModes no
      PermitUserRC no
      SetEnv HOME=%2$s "KAFKA_OPTS=-XX:TieredStopAtLevel=1"
      ForceCommand cd %2$s/$(echo $SSH_CONNECTION | cut -d ' ' -f 3) && exec sh -c "$SSH_ORIGINAL_COMMAND"
      """;
  private static final String CLIENT =
      """
      Port %1$d
      IdentityFile %2$s/key
      IdentitiesOnly yes
      IdentityAgent none
      UserKnownHostsFile %2$s/known
      GlobalKnownHostsFile /dev/null
      KexAlgorithms curve25519-sha256
      Ciphers aes128-gcm@openssh.com
      """;

  private final Path folder;
  private final Terminal terminal;
  private final int port = Ports.free(3);
  private final String network = "127.%d.%d.".formatted(port / 256, port % 256);
  private final Job sshd;

  Machines(Path temporary) throws IOException {
    assumeTrue(
        Files.isExecutable(Path.of(SSHD)), "there is no sshd (Debian: apt install openssh-server)");
    folder = temporary.toRealPath();
    terminal =
        Terminal.withSharedRuntime(
            folder.resolve("the desk"), Map.of(9092, port, 9093, port + 1, 2181, port + 1));
    Files.writeString(folder.resolve("sshd_config"), named(SERVER).formatted(port + 2, folder));
    Files.writeString(folder.resolve("ssh_config"), CLIENT.formatted(port + 2, folder));
    Files.writeString(
        Files.createDirectory(terminal.home().resolve("path")).resolve("ssh"),
        "#!/bin/sh\nexec /usr/bin/ssh -F %s/ssh_config \"$@\"\n".formatted(folder));
    type(
        """
        set -e; chmod +x path/ssh; printf 'port=9092\\nconsole.port=-1\\n' >> config/server.properties
        cd ..; mkdir kafka1 kafka2 kafka3 kafka4
        ssh-keygen -q -t ed25519 -N '' -f key; echo "* $(cat key.pub)" > known
        [ "$(id -u)" != 0 ] || mkdir -p /run/sshd
        """);
    sshd = terminal.begin("exec %s -D -e -f %s/sshd_config".formatted(SSHD, folder));
    for (int machine = 1; machine <= 4; machine++) {
      sshd.awaitOutput("listening on " + network + machine);
    }
  }

  private String named(String text) {
    return text.replaceAll("kafka(?=\\d)", network);
  }

  /** The ssh that knows these machines comes before the system's. */
  private Job job(String line) {
    return terminal.begin("PATH=$PWD/path:$PATH; " + named(line));
  }

  /** What a line prints that must succeed, with the machines under their names. */
  String type(String line) {
    return job(line).awaitExit(0).replace(network, "kafka");
  }

  /** The same for one that must fail. */
  String refused(String line) {
    return job(line).awaitExit(1).replace(network, "kafka");
  }

  Job begin(String line) {
    return job("exec " + line);
  }

  /** Writes the file of hosts. */
  void name(String... lines) {
    type("echo '" + String.join("\n", lines) + "' > hosts");
  }

  /** The line that does something with the hosts of that file. */
  static String cluster(String action) {
    return "bin/barnabas cluster " + action + " --hosts hosts --timeout 90";
  }

  /** Official clients that begin at the first machine. */
  Clients clients() {
    return Clients.newest(new Broker(new InetSocketAddress(network + 1, port)));
  }

  /** Ends what runs from a machine's folder, without a warning. */
  void kill(int machine) {
    String home = "-Dbarnabas.home=" + folder.resolve(network + machine) + "/";
    Supplier<List<ProcessHandle>> running =
        () ->
            ProcessHandle.allProcesses()
                .filter(it -> it.info().commandLine().orElse("").contains(home))
                .toList();
    running.get().forEach(ProcessHandle::destroyForcibly);
    Eventually.holds(() -> running.get().isEmpty(), running);
  }

  @Override
  public void close() {
    sshd.close();
    IntStream.rangeClosed(1, 4).forEach(this::kill);
    // JUnit would warn of each link.
    terminal.output("find .. -type l -delete");
  }
}
