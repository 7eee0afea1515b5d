package io.barnabas.cli.mirrors;

import static io.barnabas.cli.mirrors.MirrorText.duration;
import static io.barnabas.cli.mirrors.MirrorText.number;
import static io.barnabas.cli.mirrors.MirrorText.section;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.TextTable;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.client.mirror.MirrorPace;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorState;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Lists and describes links. */
record StatusView(MirrorAdmin admin, PrintStream out) {
  private static final long SAMPLE_MS = 2_000;

  enum Form {
    TOPICS,
    PARTITIONS,
    JSON
  }

  void list() {
    new TextTable<>(admin.statusOfAll())
        .column("MIRROR", it -> it.link().name())
        .column("TOPICS", it -> it.topics().size())
        .column("PROMOTED", it -> it.names(TopicStatus::isPromoted).size())
        .column("CLUSTER-ID", StatusView::clusterId)
        .column("BOOTSTRAP-SERVER", LinkStatus::source)
        .printTabbed(out);
  }

  /**
   * @param link the link's name, or empty for all links
   */
  void describe(String link, TopicChoice choice, Form form) {
    if (link.isEmpty() && !choice.isAll()) {
      throw new UsageException("--topics and --exclude need --mirror NAME");
    }
    Map<String, MirrorPace> paces = new HashMap<>();
    Function<LinkStatus, MirrorPace.Estimate> sample =
        it ->
            paces
                .computeIfAbsent(it.link().name(), _ -> new MirrorPace())
                .add(it, CommandPoller.nowMs());
    List<LinkStatus> links = read(link, choice);
    if (links.stream().anyMatch(it -> it.lag() > 0)) {
      links.forEach(
          it -> {
            var _ = sample.apply(it);
          });
      CommandPoller.pause(SAMPLE_MS);
      links = read(link, choice);
    }
    if (form == Form.JSON) {
      out.println(
          new ObjectMapper()
              .valueToTree(links.stream().map(it -> json(it, sample.apply(it))).toList())
              .toPrettyString());
    } else if (links.isEmpty()) {
      out.println("This cluster has no links.");
    } else {
      links.forEach(it -> print(it, sample.apply(it), form));
    }
    List<String> troubled =
        links.stream().filter(it -> !it.problems().isEmpty()).map(it -> it.link().name()).toList();
    if (!troubled.isEmpty()) {
      throw new ClientException("links with problems: " + String.join(", ", troubled));
    }
  }

  private List<LinkStatus> read(String link, TopicChoice choice) {
    if (link.isEmpty()) {
      return admin.statusOfAll();
    }
    LinkStatus status = admin.status(link);
    return List.of(choice.isAll() ? status : choice.of(status));
  }

  private static String clusterId(LinkStatus status) {
    return status.link().sourceClusterId().isEmpty()
        ? "-"
        : MirrorText.plain(status.link().sourceClusterId());
  }

  private void print(LinkStatus status, MirrorPace.Estimate pace, Form form) {
    out.printf(
        "Link %s from cluster %s: %s%n",
        status.link().name(), clusterId(status), headline(status, pace));
    (form == Form.TOPICS ? topics(status) : partitions(status)).printTabbed(out);
    section(
        out,
        "Settings",
        status.link().settings().entrySet().stream()
            .filter(it -> !it.getValue().equals(LinkSettings.DEFAULTS.get(it.getKey())))
            .map(Object::toString)
            .toList());
    section(out, "Settings that a link does not use", status.link().ignoredSettings());
    List<String> notCopied = new ArrayList<>(status.notCopied());
    notCopied.removeAll(Set.copyOf(status.alerts()));
    section(out, "Not copied", notCopied);
    section(out, "Promotion waits", status.waitsFor());
    section(out, "Problems", status.problems());
    out.println();
  }

  private static String headline(LinkStatus status, MirrorPace.Estimate pace) {
    if (!status.alerts().isEmpty()) {
      return "it differs from its source";
    }
    return status.topics().stream().allMatch(TopicStatus::isPromoted)
        ? "no mirror topics"
        : MirrorText.progress(status.lag(), pace);
  }

  private static TextTable<?> topics(LinkStatus status) {
    return new TextTable<>(status.topics())
        .column("TOPIC", TopicStatus::name)
        .column("STATE", it -> it.hasFailed() ? "FAILED" : it.state())
        .column("PARTITIONS", it -> it.stored().partitions().size())
        .column("COPIED", it -> !it.isPromoted() && it.lag() >= 0 ? it.copiedPercent() + "%" : "-")
        .column("LAG", it -> it.isPromoted() ? "-" : number(it.lag()))
        .column("LAG-TIME", it -> duration(it.lagMs()));
  }

  private static TextTable<?> partitions(LinkStatus status) {
    record Row(String topic, PartitionRow of) {}
    List<Row> all = new ArrayList<>();
    status.topics().forEach(topic -> rows(topic).forEach(it -> all.add(new Row(topic.name(), it))));
    return new TextTable<>(all)
        .column("TOPIC", Row::topic)
        .column("PARTITION", it -> it.of.partition())
        .column("SOURCE-OFFSET", it -> number(it.of.sourceOffset()))
        .column("DESTINATION-OFFSET", it -> number(it.of.destinationOffset()))
        .column("LAG", it -> number(it.of.lag()))
        .column("STATE", it -> it.of.state());
  }

  /** For a promoted partition, the offsets are those at which mirroring stopped. */
  record PartitionRow(
      int partition,
      String state,
      long sourceOffset,
      long destinationOffset,
      long lag,
      int abortedTransactions) {}

  record TopicRow(
      String topic,
      MirrorState state,
      boolean failover,
      long lag,
      long lagMs,
      List<PartitionRow> partitions) {}

  private static List<PartitionRow> rows(TopicStatus topic) {
    List<PartitionRow> rows = new ArrayList<>();
    for (MirrorPartition it : topic.stored().partitions()) {
      rows.add(
          new PartitionRow(
              rows.size(),
              topic.isPromoted() ? "PROMOTED" : "UNKNOWN",
              it.end().sourceOffset(),
              it.end().offset(),
              -1,
              it.end().abortedTransactions()));
    }
    for (MirrorProgress it : topic.progress()) {
      rows.set(
          it.partition(),
          new PartitionRow(
              it.partition(),
              it.phase().name(),
              it.sourceEndOffset(),
              it.highWatermark(),
              TopicStatus.knowsLag(it) ? it.lag() : -1,
              0));
    }
    return rows;
  }

  private static Map<String, Object> json(LinkStatus status, MirrorPace.Estimate pace) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("mirror", status.link().name());
    json.put("sourceClusterId", status.link().sourceClusterId());
    json.put("settings", status.link().settings());
    json.put("lag", status.lag());
    json.put("bytesPerSecond", pace.bytesPerSecond());
    json.put("leftMs", pace.leftMs());
    json.put("problems", status.problems());
    json.put("notCopied", status.notCopied());
    json.put("waitsFor", status.waitsFor());
    json.put(
        "topics",
        status.topics().stream()
            .map(
                it ->
                    new TopicRow(
                        it.name(),
                        it.state(),
                        it.stored().isFailover(),
                        it.lag(),
                        it.lagMs(),
                        rows(it)))
            .toList());
    return json;
  }
}
