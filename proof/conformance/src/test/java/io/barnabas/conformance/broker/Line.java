package io.barnabas.conformance.broker;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A way to a broker that can be cut: what runs through it breaks off, and nothing new gets through
 * until it is mended. Clients on it must be told its port by the broker too, so that they do not go
 * round it. It can also delay responses.
 */
public final class Line implements AutoCloseable {
  private static final int BUFFER_BYTES = 16 * 1024;

  private final ServerSocket entrance;
  private volatile int exitPort;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong responseBytes = new AtomicLong();
  private volatile boolean isCut;
  private volatile Duration responseDelay = Duration.ZERO;

  private Line(ServerSocket entrance, int exitPort) {
    this.entrance = entrance;
    this.exitPort = exitPort;
  }

  /** A line to a port of the loopback address. */
  public static Line to(int exitPort) throws IOException {
    Line line = new Line(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), exitPort);
    Thread.ofVirtual().start(line::accept);
    return line;
  }

  /** Where clients connect. */
  public Broker broker() {
    return Broker.at(entrance.getLocalPort());
  }

  public void cut() throws IOException {
    isCut = true;
    for (Socket socket : open) {
      socket.close();
    }
  }

  /** From now on each byte from the broker is so late; that does not limit their rate. */
  public void delayResponses(Duration delay) {
    responseDelay = delay;
  }

  public long responseBytes() {
    return responseBytes.get();
  }

  /** Breaks off what runs through it, and leads to another port from now on. */
  public void reroute(int port) throws IOException {
    cut();
    exitPort = port;
    mend();
  }

  public void mend() {
    isCut = false;
  }

  @Override
  public void close() throws IOException {
    cut();
    entrance.close();
  }

  private void accept() {
    try {
      while (true) {
        connect(entrance.accept());
      }
    } catch (IOException closed) {
      // The line is not used any more.
    }
  }

  private void connect(Socket client) throws IOException {
    if (isCut) {
      client.close();
      return;
    }
    Socket broker;
    try {
      broker = new Socket(InetAddress.getLoopbackAddress(), exitPort);
    } catch (IOException down) {
      client.close();
      return;
    }
    open.add(client);
    open.add(broker);
    Thread.ofVirtual().start(() -> pump(client, broker, () -> Duration.ZERO));
    Thread.ofVirtual().start(() -> pump(broker, client, () -> responseDelay));
    if (isCut) {
      cut();
    }
  }

  private void pump(Socket from, Socket to, Supplier<Duration> delay) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (from;
        to;
        ExecutorService writer = Executors.newSingleThreadExecutor(Thread.ofVirtual().factory())) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      int count;
      while ((count = in.read(buffer)) >= 0) {
        responseBytes.addAndGet(from.getPort() == exitPort ? count : 0);
        byte[] bytes = Arrays.copyOf(buffer, count);
        long dueNs = System.nanoTime() + delay.get().toNanos();
        writer.execute(() -> deliver(bytes, dueNs, to));
      }
    } catch (IOException cut) {
      // The other end learns of it by the closing of its own socket.
    } finally {
      open.remove(from);
      open.remove(to);
    }
  }

  private static void deliver(byte[] bytes, long dueNs, Socket to) {
    try {
      TimeUnit.NANOSECONDS.sleep(dueNs - System.nanoTime());
      to.getOutputStream().write(bytes);
    } catch (IOException | InterruptedException cut) {
      // The pump that reads from this socket closes both.
    }
  }
}
