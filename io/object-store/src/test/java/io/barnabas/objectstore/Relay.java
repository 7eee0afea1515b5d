package io.barnabas.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;

/** Forwards connections to a loopback port, acting as a slow link, a TLS gateway or a proxy. */
final class Relay implements AutoCloseable {
  final AtomicLong sentBytes = new AtomicLong();

  private final ServerSocket listener;
  private final int target;
  private final long bytesPerSecond;
  private final String login;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicLong linkFreeNs = new AtomicLong(System.nanoTime());

  private interface Work {
    void run() throws IOException;
  }

  private Relay(ServerSocket listener, int target, long bytesPerSecond, String login)
      throws IOException {
    this.listener = listener;
    this.target = target;
    this.bytesPerSecond = bytesPerSecond;
    this.login = Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    listener.bind(Loopback.freeAddress());
    spawn(
        () -> {
          while (!listener.isClosed()) {
            Socket client = listener.accept();
            sockets.add(client);
            spawn(() -> serve(client));
          }
        });
  }

  /**
   * All connections share the rate. A small receive buffer limits early acks, as on a real link.
   */
  static Relay throttling(int target, long bytesPerSecond) throws IOException {
    ServerSocket listener = new ServerSocket();
    listener.setReceiveBufferSize(16 << 10);
    return new Relay(listener, target, bytesPerSecond, "");
  }

  static Relay tls(int target, SSLContext context) throws IOException {
    return new Relay(
        context.getServerSocketFactory().createServerSocket(), target, Long.MAX_VALUE, "");
  }

  /** A proxy that connects to the target, whatever address the client requests. */
  static Relay proxy(int target, String login) throws IOException {
    return new Relay(new ServerSocket(), target, Long.MAX_VALUE, login);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void serve(Socket client) throws IOException {
    try (client;
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
      if (login.isEmpty() || admit(client, server)) {
        spawn(() -> pump(server, client, new AtomicLong()));
        pump(client, server, sentBytes);
      }
    }
  }

  private boolean admit(Socket client, Socket server) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = client.getInputStream().read();
      if (next < 0) {
        return false;
      }
      head.append((char) next);
    }
    if (head.indexOf("Proxy-Authorization: Basic " + login) < 0) {
      write(
          client,
          "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=\"x\"\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
      return false;
    } else if (head.indexOf("CONNECT") == 0) {
      write(client, "HTTP/1.1 200 OK\r\n\r\n");
    } else {
      write(server, head.toString());
    }
    return true;
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  private void pump(Socket from, Socket to, AtomicLong counter) throws IOException {
    byte[] buffer = new byte[8192];
    try (to) {
      to.setTcpNoDelay(true);
      for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
        long takesNs = count * 1_000_000_000L / bytesPerSecond;
        long doneNs = linkFreeNs.updateAndGet(it -> Math.max(it, System.nanoTime()) + takesNs);
        LockSupport.parkNanos(doneNs - System.nanoTime());
        counter.addAndGet(count);
        to.getOutputStream().write(buffer, 0, count);
      }
    }
  }

  private static void spawn(Work work) {
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                work.run();
              } catch (IOException _) {
                // One end has closed.
              }
            });
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
