package io.barnabas.benchmarks.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.ProducerRecord;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Measures the schema registry: the memory it adds to an idle broker, look-ups among 10,000 and
 * 100,000 Avro schemas (ten versions per subject), and the load time at startup.
 */
record RegistryRow() implements Row {
  private static final int FEW = 10_000;
  private static final int MANY = 100_000;
  private static final int VERSIONS = 10;

  @Override
  public String name() {
    return "registry";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas off)) {
      return;
    }
    double offBytes;
    try (BrokerProcess broker = BrokerProcess.start(off, session.data())) {
      MemoryRow.settle();
      offBytes = broker.figures().residentBytes();
    }
    int port = BrokerProcess.freePort();
    List<String> settings = new ArrayList<>(off.settings());
    settings.add("schema.registry.port=" + port);
    BrokerProcess broker =
        BrokerProcess.start(new Barnabas(off.title(), off.root(), settings, false), session.data());
    try {
      await(port, "/subjects");
      MemoryRow.settle();
      session.record(Metric.REGISTRY_MEMORY, (broker.figures().residentBytes() - offBytes) / 1e6);
      fill(broker, 0, FEW);
      session.record(Metric.REGISTRY_FEW, lookUpMs(session, port, FEW));
      fill(broker, FEW, MANY);
      session.record(Metric.REGISTRY_MANY, lookUpMs(session, port, MANY));
      broker = broker.restart();
      long startNs = System.nanoTime();
      await(port, "/schemas/ids/" + MANY);
      session.record(Metric.REGISTRY_LOAD, (System.nanoTime() - startNs) / 1e9);
    } finally {
      broker.close();
    }
  }

  /** Writes schemas directly to {@code _schemas}, as another registry would. */
  private static void fill(BrokerProcess broker, int from, int to) {
    try (var client =
            io.barnabas.client.Barnabas.connect("localhost:" + broker.address().getPort());
        var producer = client.producer(Serializer.string(), Serializer.string())) {
      for (int i = from; i < to; i++) {
        String name = "'subject':'%s','version':%d".formatted(subject(i), i % VERSIONS + 1);
        String key = "{'keytype':'SCHEMA',%s,'magic':1}".formatted(name);
        String value =
            "{%s,'id':%d,'schema':'%s','deleted':false}"
                .formatted(name, i + 1, schema(i).replace("'", "\\'"));
        producer.send(
            new ProducerRecord<>("_schemas", key.replace('\'', '"'), value.replace('\'', '"')));
      }
      producer.flush();
    }
  }

  private static String subject(int index) {
    return "orders-" + index / VERSIONS + "-value";
  }

  private static String schema(int index) {
    return ("{'type':'record','name':'Order','namespace':'com.example','fields':["
            + "{'name':'id','type':'long'},{'name':'customer','type':'string'},"
            + "{'name':'amount','type':'double'},{'name':'f%d','type':['null','string'],'default':null}]}")
        .formatted(index);
  }

  /**
   * Returns the median latency on one connection, for a mix of look-ups by id and by subject and
   * version.
   */
  private static double lookUpMs(Session session, int port, int count) throws IOException {
    await(port, "/schemas/ids/" + count);
    Histogram times = new Histogram(3);
    for (var window : List.of(session.windows().warmUp(), session.windows().measured())) {
      times.reset();
      for (long endNs = System.nanoTime() + window.toNanos(); System.nanoTime() < endNs; ) {
        int i = ThreadLocalRandom.current().nextInt(count);
        String path =
            i % 2 == 0
                ? "/schemas/ids/" + (i + 1)
                : "/subjects/" + subject(i) + "/versions/" + (i % VERSIONS + 1);
        long startNs = System.nanoTime();
        String body = get(port, path);
        times.recordValue(System.nanoTime() - startNs);
        if (!body.contains("\"f" + i + "\\")) {
          throw new IOException(path + " gave " + body);
        }
      }
    }
    return times.getValueAtPercentile(50) / 1e6;
  }

  private static void await(int port, String path) throws IOException {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (true) {
      try {
        get(port, path);
        return;
      } catch (IOException e) {
        if (System.nanoTime() > endNs) {
          throw e;
        }
        LockSupport.parkNanos(10_000_000);
      }
    }
  }

  /** Throws on an HTTP error status. */
  private static String get(int port, String path) throws IOException {
    try (InputStream body = URI.create("http://localhost:" + port + path).toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }
}
