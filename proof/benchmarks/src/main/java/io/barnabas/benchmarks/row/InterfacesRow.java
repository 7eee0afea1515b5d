package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes and reads the same lines with kcat and with each of Barnabas's own interfaces. */
record InterfacesRow() implements Row {
  private static final int LINES = 1_000_000;
  private static final int LINE_BYTES = 200;
  private static final int LINES_PER_POST = 5_000;

  /** By default, librdkafka pauses for up to a second whenever its queue is full. */
  private static final String LARGE_QUEUE =
      " -X queued.min.messages=10000000 -X queued.max.messages.kbytes=2000000";

  /** Occurs once in each record of the proxy's pages. */
  private static final String RECORD = "\"timestamp\":";

  @Override
  public String name() {
    return "interfaces";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas plain)) {
      return;
    }
    int proxyPort = BrokerProcess.freePort();
    int consolePort = BrokerProcess.freePort();
    try (BrokerProcess broker =
            BrokerProcess.start(
                plain.with(
                    "http.port=" + proxyPort,
                    "console.port=" + consolePort,
                    "group.initial.rebalance.delay.ms=0"),
                session.data());
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      Files.write(broker.folder().resolve("lines"), lines().toList());
      Map<Metric, Double> seconds = new EnumMap<>(Metric.class);
      for (String topic : List.of("warm-up", "measured")) {
        new Pass(broker, plain.root(), http, proxyPort, consolePort, topic, seconds).run();
      }
      seconds.forEach(session::record);
    }
  }

  private static Stream<String> lines() {
    return IntStream.range(0, LINES).mapToObj(InterfacesRow::line);
  }

  private static String line(int id) {
    String fields =
        String.format(
            Locale.ROOT,
            "{\"id\":%d,\"user\":\"user-%d\",\"level\":\"info\",\"price\":%d.25,\"paid\":true,\"note\":\"",
            id,
            id % 50_000,
            id % 500);
    return (fields + "left at the door ".repeat(10)).substring(0, LINE_BYTES - 2) + "\"}";
  }

  private interface Write {
    void to(String topic) throws IOException;
  }

  private interface Read {
    /** Returns the number of records. */
    long count() throws IOException;
  }

  /**
   * @param topic what kcat writes, and all read
   */
  private record Pass(
      BrokerProcess broker,
      Path root,
      HttpClient http,
      int proxyPort,
      int consolePort,
      String topic,
      Map<Metric, Double> seconds) {
    void run() throws IOException {
      write(Metric.KCAT_WRITE, topic, it -> shell("kcat -b $server -P -l lines -t " + it));
      String kcat = "kcat -b $server -C -q -c " + LINES + " -t " + topic;
      read(Metric.KCAT_READ, () -> countLines(kcat));
      read(Metric.KCAT_READ_AHEAD, () -> countLines(kcat + LARGE_QUEUE));
      read(
          Metric.CONSOLE_CONSUMER,
          () ->
              countLines(
                  "\"$bin\"/kafka-console-consumer.sh --bootstrap-server $server --from-beginning"
                      + (" --timeout-ms 30000 --max-messages " + LINES + " --topic " + topic)));
      read(Metric.PROXY_READ, this::readPages);
      readInConsole();
      write(
          Metric.CONSOLE_PRODUCER,
          topic + "-produced",
          it ->
              shell(
                  "\"$bin\"/kafka-console-producer.sh --bootstrap-server $server < lines --topic "
                      + it));
      write(
          Metric.SHIPPER,
          topic + "-shipped",
          it ->
              shell(
                  "\"$bin\"/barnabas ship --once --bootstrap-server $server --file lines --topic "
                      + it));
      List<String> bodies =
          lines().gather(Gatherers.windowFixed(LINES_PER_POST)).map(Pass::bodyOf).toList();
      write(Metric.PROXY_WRITE, topic + "-posted", it -> post(bodies, it));
      write(
          Metric.CONSOLE_IMPORT,
          topic + "-imported",
          it -> shell("curl -fsS -X POST -T export $api/topics/" + it + "/import"));
    }

    private void readInConsole() throws IOException {
      String query = "select value.level, count(*) from \"" + topic + "\" group by value.level";
      read(
          Metric.CONSOLE_SQL,
          () ->
              lastNumber(
                  "\"info\",",
                  shell("curl -fsSG $api/sql --data-urlencode 'query=" + query + "'")));
      String curl = "curl -fsS $api/topics/" + topic;
      read(
          Metric.CONSOLE_SEARCH,
          () -> lastNumber("\"searched\":", shell(curl + "/search?text=not-there")));
      read(Metric.CONSOLE_EXPORT, () -> countLines(curl + "/export | tee export"));
    }

    private void write(Metric metric, String target, Write write) throws IOException {
      try (AdminConnection admin = AdminConnection.open(broker.address())) {
        admin.createTopic(target, 1);
        admin.awaitReady(target, 1);
      }
      BrokerProcess.writeBackDirtyPages(broker.folder());
      long startNs = System.nanoTime();
      write.to(target);
      seconds.put(metric, (System.nanoTime() - startNs) / 1e9);
      // Fails unless the topic has exactly the lines, in their order.
      shell("kcat -b $server -C -e -q -t " + target + " | cmp - lines");
    }

    private void read(Metric metric, Read read) throws IOException {
      long startNs = System.nanoTime();
      long count = read.count();
      seconds.put(metric, (System.nanoTime() - startNs) / 1e9);
      if (count != LINES) {
        throw new IOException("%s has read %d of %d records".formatted(metric, count, LINES));
      }
    }

    private static String bodyOf(List<String> lines) {
      return lines.stream()
          .collect(Collectors.joining("},{\"value\":", "{\"records\":[{\"value\":", "}]}"));
    }

    private void post(List<String> bodies, String target) throws IOException {
      for (String body : bodies) {
        call(
            toProxy(target)
                .header("Content-Type", "application/vnd.kafka.json.v2+json")
                .POST(BodyPublishers.ofString(body)));
      }
    }

    private long readPages() throws IOException {
      String path = "/partitions/0/records?format=json&count=10000&max_bytes=1048576&offset=";
      long count = 0;
      long offset = 0;
      while (offset < LINES) {
        String page = call(toProxy(topic + path + offset));
        for (int at = page.indexOf(RECORD); at >= 0; at = page.indexOf(RECORD, at + 1)) {
          count++;
        }
        offset = lastNumber("\"next_offset\":", page.substring(page.lastIndexOf(']')));
      }
      return count;
    }

    private HttpRequest.Builder toProxy(String path) {
      return HttpRequest.newBuilder(
          URI.create("http://localhost:" + proxyPort + "/topics/" + path));
    }

    private String call(HttpRequest.Builder request) throws IOException {
      try {
        HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() != 200) {
          throw new IOException("The HTTP proxy responded: %.300s".formatted(response.body()));
        }
        return response.body();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("Interrupted while calling the HTTP proxy", e);
      }
    }

    private long countLines(String command) throws IOException {
      return lastNumber("lines: ", shell("echo lines: $(" + command + " | wc -l)"));
    }

    private static long lastNumber(String label, String text) throws IOException {
      List<MatchResult> found =
          Pattern.compile(Pattern.quote(label) + "(\\d+)").matcher(text).results().toList();
      if (found.isEmpty()) {
        throw new IOException("No %s in: %.300s".formatted(label, text));
      }
      return Long.parseLong(found.getLast().group(1));
    }

    /** Runs a command in the broker's folder, and returns what it printed. */
    private String shell(String command) throws IOException {
      Path output = broker.folder().resolve("command.out");
      BrokerProcess.runToEnd(
          List.of(
              "env",
              "--chdir=" + broker.folder(),
              "bin=" + root.toAbsolutePath().resolve("bin"),
              "server=localhost:" + broker.address().getPort(),
              "api=http://localhost:" + consolePort + "/api",
              "sh",
              "-c",
              command),
          output);
      return Files.readString(output);
    }
  }
}
