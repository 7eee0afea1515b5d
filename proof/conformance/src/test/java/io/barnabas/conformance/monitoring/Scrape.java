package io.barnabas.conformance.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;

/** A node's metrics at one moment. */
record Scrape(String page) {
  static Scrape of(int consolePort) {
    try (InputStream in =
        URI.create("http://127.0.0.1:" + consolePort + "/metrics").toURL().openStream()) {
      return new Scrape(new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sums the series that start with the given text. */
  double sum(String start) {
    return page.lines()
        .filter(line -> line.startsWith(start))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  long requests(String api) {
    return (long) sum("kafka_network_requestmetrics_requests_total{request=\"" + api + "\"");
  }
}
