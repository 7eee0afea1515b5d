package io.barnabas.cli.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.network.BrokerAddress;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Reports to other pods why this pod is not running a node. A successful connection proves nothing,
 * because a service mesh sidecar accepts on every port. The request names the pod, because IP
 * addresses are reused.
 */
final class PodState implements Closeable {
  /** The volume has no data. */
  static final String EMPTY = "empty";

  static final String PAUSED = "paused";

  private static final int ANSWER_MS = 3_000;
  private static final int MAX_LINE_BYTES = 512;

  private final ServerSocket server;

  /** Listens on the port of {@code own}, this pod's address. */
  PodState(BrokerAddress own, String state) throws IOException {
    server = new ServerSocket(own.port());
    Thread.ofVirtual().start(() -> serve(own.host(), state));
  }

  private void serve(String host, String state) {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        if (read(socket).equals(host)) {
          write(socket, state);
        }
      } catch (IOException _) {
        // The peer will retry.
      }
    }
  }

  /** Whether the pod reports this state; false if it does not respond. */
  static boolean is(BrokerAddress pod, String state) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(pod.host(), pod.port()), ANSWER_MS);
      write(socket, pod.host());
      return read(socket).equals(state);
    } catch (IOException _) {
      return false;
    }
  }

  private static void write(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
  }

  private static String read(Socket socket) throws IOException {
    socket.setSoTimeout(ANSWER_MS);
    InputStream in = socket.getInputStream();
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= ' ' && line.length() < MAX_LINE_BYTES; next = in.read()) {
      line.append((char) next);
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
