package io.barnabas.cli.front;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.PropertyLine;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.ConfigSource;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.log.SegmentPaths;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Collects the files of a report. A part that can't be had is noted, and keeps no other from being
 * collected.
 */
final class ReportParts {
  static final int MAX_LOG_BYTES = 10 << 20;
  private static final int MAX_LOG_FILES = 5;
  private static final int TOPICS_PER_REQUEST = 200;

  private final Redaction redaction = new Redaction();
  private final Map<String, String> files = new LinkedHashMap<>();
  private final List<String> missing = new ArrayList<>();

  interface Part {
    void collect() throws IOException, InterruptedException;
  }

  /** Returns whether the part was collected. */
  boolean attempt(String what, Part part) throws InterruptedException {
    try {
      part.collect();
      return true;
    } catch (IOException | ClientException | InvalidConfigException e) {
      missing.add(what + ": " + e.getMessage());
      return false;
    }
  }

  void add(String name, String text) {
    files.put(name, text);
  }

  List<String> missing() {
    return missing.stream().map(redaction::text).map(String::strip).toList();
  }

  /** Redacts last, when all secrets are known. */
  Map<String, String> files() {
    Map<String, String> all = new LinkedHashMap<>();
    files.forEach((name, text) -> all.put(name, redaction.text(text)));
    if (!missing.isEmpty()) {
      all.put("missing.txt", String.join("\n", missing()) + "\n");
    }
    return all;
  }

  void addSettings(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    UserProperties.read(file)
        .forEach(
            (name, value) -> text.append(PropertyLine.of(name, redaction.setting(name, value))));
    add("server.properties", text.toString());
  }

  void learnSecretsOf(Path clientSettings) throws IOException {
    UserProperties.read(clientSettings)
        .forEach(
            (name, value) -> {
              String _ = redaction.setting(name, value);
            });
  }

  /** A broker leaves out the values of its passwords, and of settings that it does not know. */
  void addSettings(Cluster cluster, int broker) {
    add(
        "broker-" + broker + "/settings.txt",
        new ConfigAdmin(cluster)
            .describe(ConfigResource.broker(broker)).stream()
                .filter(it -> it.source() != ConfigSource.DEFAULT_CONFIG)
                .map(it -> line(it) + " (" + it.source() + ")")
                .collect(Collectors.joining("\n")));
  }

  private static String line(ConfigEntry entry) {
    return entry.name() + "=" + (entry.sensitive() ? Redaction.HIDDEN : entry.value());
  }

  void addTopics(Cluster cluster) {
    StringBuilder text = new StringBuilder();
    for (var some :
        cluster.describeAllTopics().allTopics().stream()
            .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST))
            .toList()) {
      var configs =
          new ConfigAdmin(cluster).describeTopics(some.stream().map(TopicView::name).toList());
      for (TopicView topic : some) {
        text.append(topic.name())
            .append(' ')
            .append(
                configs.getOrDefault(topic.name(), List.of()).stream()
                    .filter(it -> it.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .map(ReportParts::line)
                    .toList())
            .append('\n');
        topic
            .partitions()
            .forEach(
                it ->
                    text.append(
                        "  %d: leader %d, replicas %s, ISR %s\n"
                            .formatted(
                                it.index(), it.leaderId(), it.replicas(), it.inSyncReplicas())));
      }
    }
    add("topics.txt", text.toString());
  }

  /**
   * Takes a file, or the newest {@code server.log} files of a folder. Nothing else there is read,
   * as it may hold records.
   */
  void addLogs(Path place) throws IOException {
    List<Path> logs = List.of(place);
    if (Files.isDirectory(place)) {
      try (Stream<Path> all = Files.list(place)) {
        logs =
            all.filter(it -> it.getFileName().toString().matches("server[-.\\d]*\\.log[-.\\d]*"))
                .sorted(Comparator.comparingLong(it -> -it.toFile().lastModified()))
                .limit(MAX_LOG_FILES)
                .toList();
      }
    }
    if (logs.isEmpty() || Files.notExists(logs.getFirst())) {
      throw new IOException(
          "there is no server.log in "
              + place
              + ". Save the output of docker logs, kubectl logs or journalctl, and give that file with --logs");
    }
    for (Path log : logs) {
      add("logs/" + log.getFileName(), endOf(log));
    }
  }

  /** Drops a partial first line, in which a secret would not be recognized. */
  private static String endOf(Path log) throws IOException {
    long skipped = Math.max(0, Files.size(log) - MAX_LOG_BYTES);
    try (InputStream in = new FileInputStream(log.toFile())) {
      in.skipNBytes(skipped);
      String text = new String(in.readNBytes(MAX_LOG_BYTES), UTF_8);
      if (text.indexOf('\0') >= 0
          && SegmentPaths.baseOffsetOf(log.getFileName().toString(), SegmentPaths.LOG)
              .isPresent()) {
        throw new IOException(log + " is a segment with records, and not the broker's log");
      }
      return skipped == 0
          ? text
          : "[the first "
              + skipped
              + " bytes are left out]"
              + text.substring(Math.max(0, text.indexOf('\n')));
    }
  }
}
