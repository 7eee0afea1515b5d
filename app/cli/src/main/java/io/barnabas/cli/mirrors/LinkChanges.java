package io.barnabas.cli.mirrors;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.mirror.LinkDescription;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that decide what a link copies. */
record LinkChanges(MirrorAdmin admin, String link, PrintStream out, CommandPoller waiting) {
  private static final String KEPT =
      "The link is saved and keeps trying. --alter corrects it, and --describe shows its state.";
  private static final int SHOWN_PROBLEMS = 5;

  void create(Map<String, String> settings) {
    if (!settings.containsKey(LinkSettings.BOOTSTRAP_SERVERS)) {
      throw new UsageException(
          "--create needs the source's bootstrap.servers, in --mirror-config FILE or by --config");
    }
    // If the link exists but never reached its source, replace its settings: users fix a wrong
    // address or password and rerun --create.
    admin.run(
        link,
        find()
            .filter(it -> it.sourceClusterId().isEmpty())
            .<MirrorCommand>map(
                it ->
                    new MirrorCommand.Alter(
                        settings,
                        Stream.concat(
                                it.settings().keySet().stream(), it.ignoredSettings().stream())
                            .filter(key -> !settings.containsKey(key))
                            .toList()))
            .orElse(new MirrorCommand.Create(settings)));
    awaitContact();
    awaitCopying(topicsIn(settings).filter());
  }

  void alter(Map<String, String> settings, List<String> deleted) {
    refuse(settings.isEmpty() && deleted.isEmpty(), "--alter needs a setting to change");
    admin.run(link, new MirrorCommand.Alter(settings, deleted));
    out.println("Changed link " + link + ".");
    awaitContact();
    if (settings.containsKey(LinkSettings.TOPICS_INCLUDE)) {
      awaitCopying(topicsIn(settings).filter());
    }
  }

  private static TopicChoice topicsIn(Map<String, String> settings) {
    return new TopicChoice(
        LinkSettings.split(settings.getOrDefault(LinkSettings.TOPICS_INCLUDE, "")),
        LinkSettings.split(settings.getOrDefault(LinkSettings.TOPICS_EXCLUDE, "")));
  }

  void start(TopicChoice choice) {
    refuse(choice.isAll(), "--start needs --topics");
    admin.run(link, new MirrorCommand.Start(choice.included()));
    awaitContact();
    awaitCopying(choice.filter());
  }

  void pauseOrResume(Action action, TopicChoice choice) {
    List<String> topics = choice.of(admin.status(link)).names(it -> !it.isPromoted());
    if (topics.isEmpty()) {
      throw new ClientException("these topics are promoted, and no longer mirrors");
    }
    admin.run(link, new MirrorCommand.Change(action, topics));
    out.println((action == Action.PAUSE ? "Paused: " : "Resumed: ") + MirrorText.topics(topics));
  }

  void delete(boolean force) {
    boolean exists = find().isPresent();
    if (exists) {
      new Verification(admin, link, out).beforeDeletion(force);
    }
    admin.run(link, new MirrorCommand.Delete());
    out.println((exists ? "Deleted link " : "There is no link ") + link + ".");
  }

  void recover(TopicChoice choice) {
    LinkStatus before = admin.status(link);
    List<String> failed = choice.of(before).names(TopicStatus::hasFailed);
    if (failed.isEmpty()) {
      out.println("No partition reports a failure.");
    } else {
      admin.run(link, new MirrorCommand.Recover(failed));
      printCuts(
          before,
          before
              .progress()
              .collect(
                  Collectors.toMap(
                      it -> new TopicPartition(it.topic(), it.partition()),
                      MirrorProgress::highWatermark)));
    }
    awaitCopying(choice.filter());
  }

  void failBack(Cluster cluster, TopicChoice choice) {
    LinkStatus before = admin.status(link);
    ClusterView view = cluster.describeAllTopics();
    List<String> topics =
        withoutMirrors(
            before,
            selected(
                before,
                choice,
                choice.among(
                    view.allTopics().stream()
                        .filter(it -> !it.internal())
                        .map(TopicView::name)
                        .sorted()
                        .toList(),
                    List.of(),
                    "this cluster")));
    if (!topics.isEmpty()) {
      List<TopicPartition> partitions =
          topics.stream().flatMap(name -> view.existing(name).topicPartitions().stream()).toList();
      Map<TopicPartition, Long> ends =
          new OffsetLookup(cluster).findAvailable(view, partitions, OffsetSpec.LATEST);
      admin.run(link, new MirrorCommand.Failback(choice.isAll() ? List.of() : topics));
      printCuts(before, ends);
      MirrorText.section(
          out,
          "Not failed back, and unchanged; --topics NAME says why",
          withoutMirrors(admin.status(link), topics));
    }
    awaitCopying(choice.filter());
  }

  /**
   * Keeps the topics that are named explicitly or that the link selects. Patterns and exclusions
   * can only narrow the link's selection.
   */
  private List<String> selected(LinkStatus status, TopicChoice choice, List<String> topics) {
    MirrorLink own = new MirrorLink(link, status.link().settings());
    List<String> selected =
        topics.stream().filter(it -> choice.included().contains(it) || own.failsBack(it)).toList();
    if (selected.isEmpty()) {
      throw new ClientException("link " + link + " selects none of " + MirrorText.topics(topics));
    }
    return selected;
  }

  private static List<String> withoutMirrors(LinkStatus status, List<String> topics) {
    Set<String> mirrors = Set.copyOf(status.names(it -> !it.isPromoted()));
    return topics.stream().filter(it -> !mirrors.contains(it)).toList();
  }

  /**
   * Prints the truncated offset ranges, from each new truncation point to the previous end offset
   * if that is known.
   */
  private void printCuts(LinkStatus before, Map<TopicPartition, Long> ends) {
    Map<TopicPartition, MirrorPartition.Cut> old = cuts(before);
    List<String> lines = new ArrayList<>();
    cuts(admin.status(link))
        .forEach(
            (partition, cut) -> {
              Long end = ends.get(partition);
              if (!cut.equals(old.getOrDefault(partition, MirrorPartition.Cut.NONE))
                  && (end == null || end > cut.offset())) {
                lines.add(
                    "%s: offsets %s to %s"
                        .formatted(partition, cut.offset(), end == null ? "the end" : end - 1));
              }
            });
    MirrorText.section(
        out, "Set aside on each replica, in TOPIC-N.diverged*-stray of its log directory", lines);
  }

  private static Map<TopicPartition, MirrorPartition.Cut> cuts(LinkStatus status) {
    Map<TopicPartition, MirrorPartition.Cut> cuts = new TreeMap<>();
    for (TopicStatus topic : status.topics()) {
      List<MirrorPartition> partitions = topic.stored().partitions();
      for (int i = 0; i < partitions.size(); i++) {
        cuts.put(new TopicPartition(topic.name(), i), partitions.get(i).cut());
      }
    }
    return cuts;
  }

  private Optional<LinkDescription> find() {
    return admin.links().stream().filter(it -> it.name().equals(link)).findAny();
  }

  private void awaitContact() {
    waiting.until(
        () -> {
          LinkStatus status = admin.status(link);
          String problem = status.report().map(LinkReport::problem).orElse("");
          if (!problem.isEmpty()) {
            throw failure(List.of(problem));
          }
          if (status.link().sourceClusterId().isEmpty()
              || status.report().filter(it -> it.syncedAtMs() >= 0).isEmpty()) {
            return List.of("no sync with " + status.source() + " yet");
          }
          out.printf(
              "Link %s reaches cluster %s at %s.%n",
              link, MirrorText.plain(status.link().sourceClusterId()), status.source());
          MirrorText.section(
              out, "Settings that a link does not use", status.link().ignoredSettings());
          MirrorText.section(out, "Not copied", status.notCopied());
          return List.of();
        },
        KEPT);
    // This no-op returns only once our broker's metadata includes the topics that the sync created.
    admin.run(link, new MirrorCommand.Alter(Map.of(), List.of()));
  }

  /**
   * Waits for the first fetch, because only a fetch proves that the source's leaders are reachable
   * and authorize the link.
   */
  private void awaitCopying(NameFilter topics) {
    waiting.until(
        () -> {
          LinkStatus status = admin.status(link).only(topics);
          if (status.progress().anyMatch(it -> !it.problem().isEmpty())) {
            throw failure(status.topics().stream().flatMap(it -> it.problems().stream()).toList());
          }
          List<String> starting =
              status.names(
                  it ->
                      it.unreported() > 0
                          || it.progress().stream().anyMatch(one -> one.phase() == Phase.CHECKING));
          return starting.isEmpty()
              ? List.of()
              : List.of("no first fetch yet of " + MirrorText.topics(starting));
        },
        KEPT);
    LinkStatus status = admin.status(link).only(topics);
    out.println(
        "Mirroring: "
            + MirrorText.topics(
                status.names(it -> !it.isPromoted() && it.state() != MirrorState.PAUSED)));
    MirrorText.section(out, "Paused", status.names(it -> it.state() == MirrorState.PAUSED));
    MirrorText.section(
        out, "Promoted, and no longer copied", status.names(TopicStatus::isPromoted));
    Set<String> known = Set.copyOf(status.names(_ -> true));
    List<String> missing = topics.names().stream().filter(it -> !known.contains(it)).toList();
    if (!missing.isEmpty()) {
      throw failure(List.of("not mirrored: " + MirrorText.topics(missing)));
    }
  }

  private static ClientException failure(List<String> problems) {
    return new ClientException(
        MirrorText.some(problems, "; ", SHOWN_PROBLEMS) + System.lineSeparator() + KEPT);
  }
}
