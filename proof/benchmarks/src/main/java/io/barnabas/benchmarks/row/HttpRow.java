package io.barnabas.benchmarks.row;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** Measures the HTTP proxy with 1,000 keep-alive clients that each produce one record at a time. */
record HttpRow() implements Row {
  private static final int CLIENTS = 1_000;
  private static final String BODY = "{\"records\":[{\"value\":\"" + "x".repeat(100) + "\"}]}";
  private static final byte[] REQUEST =
      ("POST /topics/readings HTTP/1.1\r\nHost: localhost\r\n"
              + "Content-Type: application/vnd.kafka.json.v2+json\r\nContent-Length: "
              + BODY.length()
              + "\r\n\r\n"
              + BODY)
          .getBytes(US_ASCII);
  private static final String LENGTH = "Content-Length: ";

  @Override
  public String name() {
    return "http";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas off)) {
      return;
    }
    int port = BrokerProcess.freePort();
    List<String> settings = new ArrayList<>(off.settings());
    settings.add("http.port=" + port);
    LongAdder written = new LongAdder();
    LongAdder failed = new LongAdder();
    ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    try (BrokerProcess broker =
        BrokerProcess.start(
            new Barnabas(off.title(), off.root(), settings, false), session.data())) {
      for (int i = 0; i < CLIENTS; i++) {
        clients.execute(() -> produce(port, written, failed));
      }
      pause(session.windows().warmUp());
      double cpuBefore = broker.figures().cpuSeconds();
      long before = written.sum();
      session.profiler().begin(broker.pid());
      pause(session.windows().measured());
      long count = written.sum() - before;
      session.record(Metric.HTTP_CPU, (broker.figures().cpuSeconds() - cpuBefore) * 1e6 / count);
      session.record(Metric.HTTP_RATE, count * 1e3 / session.windows().measured().toMillis());
      session.record(Metric.HTTP_FAILED, failed.doubleValue());
      session.profiler().end(broker.pid(), off.title() + " " + name());
    } finally {
      clients.shutdownNow();
    }
  }

  private static void pause(Duration time) {
    long endNs = System.nanoTime() + time.toNanos();
    for (long leftNs = time.toNanos(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
      LockSupport.parkNanos(leftNs);
    }
  }

  /** A closed connection counts as a failed request, and the client reconnects a second later. */
  private static void produce(int port, LongAdder written, LongAdder failed) {
    while (!Thread.currentThread().isInterrupted()) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        while (!Thread.currentThread().isInterrupted()) {
          socket.getOutputStream().write(REQUEST);
          (readBody(in).contains("\"error\":null") ? written : failed).increment();
        }
      } catch (IOException e) {
        failed.increment();
        LockSupport.parkNanos(1_000_000_000);
      }
    }
  }

  private static String readBody(BufferedReader in) throws IOException {
    int length = 0;
    for (String line = in.readLine(); !"".equals(line); line = in.readLine()) {
      if (line == null) {
        throw new IOException("The connection is closed");
      }
      if (line.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
        length = Integer.parseInt(line.substring(LENGTH.length()));
      }
    }
    char[] body = new char[length];
    for (int at = 0, count; at < length; at += count) {
      count = in.read(body, at, length - at);
      if (count < 0) {
        throw new IOException("The connection is closed");
      }
    }
    return new String(body);
  }
}
