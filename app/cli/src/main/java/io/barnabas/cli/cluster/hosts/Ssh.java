package io.barnabas.cli.cluster.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.environment.text.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Runs the actions of {@code node.sh} on a host. It uses the system's ssh, so keys, agents and jump
 * hosts work as people have set them up. A node needs a shell and tar, and no Java.
 *
 * @param program ssh and its options
 * @param folder of the installation on each host
 */
record Ssh(List<String> program, String folder) {
  private static final int NOT_REACHED = 255;

  /**
   * Several hosts at once can't ask for passwords, and one that vanishes must not be waited for.
   */
  private static final List<String> OPTIONS =
      List.of("-oBatchMode=yes", "-oConnectTimeout=15", "-oServerAliveInterval=15", "-T");

  /** Writes what an action reads. */
  interface Input {
    void writeTo(OutputStream out) throws IOException;
  }

  String run(Host host, String... action) {
    return run(host, _ -> {}, action);
  }

  /**
   * What the action has printed.
   *
   * @throws ClientException if it fails
   */
  String run(Host host, Input input, String... action) {
    try (ExecutorService readers = Executors.newCachedThreadPool()) {
      Process ssh = new ProcessBuilder(command(host, action)).start();
      Future<byte[]> output = readers.submit(ssh.getInputStream()::readAllBytes);
      Future<byte[]> errors = readers.submit(ssh.getErrorStream()::readAllBytes);
      boolean isFed = feed(ssh, input);
      if (ssh.waitFor() != 0 || !isFed) {
        throw failure(host, ssh.exitValue(), new String(errors.get(), UTF_8));
      }
      return new String(output.get(), UTF_8);
    } catch (IOException | ExecutionException e) {
      throw new ClientException(host.name() + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
  }

  /** Whoever stops reading says why on the error stream. */
  private static boolean feed(Process ssh, Input input) {
    try (OutputStream out = ssh.getOutputStream()) {
      input.writeTo(out);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static ClientException failure(Host host, int exitCode, String errors) {
    List<String> lines = errors.strip().lines().toList();
    String said =
        lines.isEmpty()
            ? "ssh has ended with " + exitCode
            : String.join(" ", lines.subList(Math.max(0, lines.size() - 2), lines.size()));
    String advice =
        exitCode == NOT_REACHED
            ? " ('ssh " + host.login() + "' must work without a question; see ssh-copy-id)"
            : "";
    return new ClientException(host.name() + ": " + said + advice);
  }

  private List<String> command(Host host, String... action) throws IOException {
    List<String> command = new ArrayList<>(program);
    command.addAll(OPTIONS);
    command.addAll(
        List.of(
            host.login(), "sh", "-c", ShellWord.of(script()), "barnabas", ShellWord.of(folder)));
    Stream.of(action).map(ShellWord::of).forEach(command::add);
    return command;
  }

  private static String script() throws IOException {
    try (InputStream in = Objects.requireNonNull(Ssh.class.getResourceAsStream("node.sh"))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  /**
   * Replaces a file on a host as a whole.
   *
   * @param clusterId of the cluster that the node founds with these settings; else empty
   */
  void write(Host host, String file, String text, String clusterId) {
    byte[] bytes = text.getBytes(UTF_8);
    run(host, out -> out.write(bytes), "write", file, Integer.toString(bytes.length), clusterId);
  }
}
