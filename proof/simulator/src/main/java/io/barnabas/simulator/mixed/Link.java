package io.barnabas.simulator.mixed;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorDescription.Part;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.mirror.OffsetSpan;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Operates a mirror link as an operator would. Commands are retried until they succeed. */
record Link(Scene scene, SiteClient source, SiteClient target) {
  private static final Logger LOG = LoggerFactory.getLogger(Link.class);
  private static final Pattern LACKS_RECORDS =
      Pattern.compile("^group (.*?): .* here, where the log starts");
  private static final Pattern ONLY_REMOTE =
      Pattern.compile("Can't truncate (\\S+): .* only in remote storage");

  Link reversed() {
    return new Link(scene, /* source= */ target, /* target= */ source);
  }

  private String name() {
    return "from-" + source;
  }

  /** A topic that matches the link's filter but never exists at the source. */
  String deadLetters() {
    return "dead-letters-of-" + target;
  }

  boolean locksSource() {
    return MirrorLink.of(target.site().image(), name()).orElseThrow().locksSource();
  }

  /** Returns the link's topics that are read-only in the given metadata of the source. */
  List<String> lockedIn(ClusterImage image) {
    return topics().stream().filter(it -> TopicLock.isOn(image, it)).toList();
  }

  /**
   * Creates the link with random settings. With a long sync interval, only the cutover itself
   * copies the last offsets.
   */
  void create(List<String> topics) {
    SeededRandomness chance = scene.chance();
    // Never lock a source with a backup, because the restore check writes to the restored topics.
    boolean locks = !source.site().mix().hasBackup() && chance.chance(700);
    command(
        new MirrorCommand.Create(
            new TreeMap<>(
                Map.of(
                    LinkSettings.BOOTSTRAP_SERVERS,
                        source.site().brokerPorts().stream()
                            .map(it -> "127.0.0.1:" + it)
                            .collect(Collectors.joining(",")),
                    LinkSettings.TOPICS_INCLUDE,
                        String.join(
                            chance.chance(500) ? "," : "|",
                            Stream.concat(topics.stream(), Stream.of(deadLetters())).toList()),
                    LinkSettings.SOURCE_LOCK_ENABLE, Boolean.toString(locks),
                    // Exclude share groups: their uncopied state would block a cutover.
                    LinkSettings.GROUPS_EXCLUDE, "queue.*",
                    LinkSettings.SYNC_INTERVAL_MS, chance.oneOf(List.of("300", "1000", "3000")),
                    LinkSettings.REQUEST_TIMEOUT_MS, chance.oneOf(List.of("1000", "3000")),
                    LinkSettings.THROTTLE, chance.chance(200) ? "20000" : "-1"))));
  }

  private void command(MirrorCommand command) {
    target.insist(() -> send(command), it -> it.errorCode() == 0);
  }

  private Optional<IncrementalAlterConfigsResponse.AlterConfigsResourceResponse> send(
      MirrorCommand command) {
    var response =
        target
            .ask(
                target.anyBroker(),
                1,
                MirrorWire.request(name(), command),
                IncrementalAlterConfigsResponse.class)
            .map(it -> it.responses().getFirst());
    LOG.info("{}: {}", command, response);
    return response;
  }

  private Optional<MirrorDescription> describe(int port) {
    return target
        .ask(
            port,
            4,
            MirrorWire.describe(name(), Part.PROGRESS, Part.REPORTS),
            DescribeConfigsResponse.class)
        .filter(it -> it.results().getFirst().errorCode() == 0)
        .map(MirrorWire::description);
  }

  private List<MirrorTopic> mirrors() {
    return MirrorTopic.all(target.site().image(), name());
  }

  boolean isKnownIn(ClusterImage image) {
    return MirrorLink.of(image, name()).isPresent();
  }

  boolean mirrorsIn(ClusterImage image, String topic) {
    return MirrorTopic.all(image, name()).stream().anyMatch(it -> it.name().equals(topic));
  }

  /**
   * Checks the product's comparison of promoted topics that the audits found equal. It must report
   * exactly the partitions with more records at the source, and no differing record.
   */
  void requireTruthfulComparison() {
    if (!isKnownIn(target.site().image())) {
      return;
    }
    Map<Partition, Long> endsBefore = new HashMap<>();
    List<Partition> compared = partitions().stream().filter(source.partitions()::contains).toList();
    compared.forEach(it -> endsBefore.put(it, source.endOffset(it)));
    MirrorAnswer.Compared found =
        target.insist(
            () ->
                ask(
                    new MirrorQuestion.Compare(topics(), List.of(), false),
                    MirrorAnswer.Compared.class),
            it ->
                it.differences().stream()
                    .noneMatch(one -> one.severity() == Difference.Severity.PASSING));
    for (Partition partition : compared) {
      long copied = noted(partition).end().offset();
      long before = Objects.requireNonNull(endsBefore.get(partition));
      boolean isNamed =
          found.differences().stream()
              .anyMatch(it -> it.isFinal() && it.text().startsWith("partition " + partition + ":"));
      if (isNamed
          ? source.endOffset(partition) <= copied
          : hasRecords(partition, Math.max(copied, source.startOffset(partition)), before)) {
        throw new Violation(
            "%s was copied up to %d of %d, but a comparison finds %s"
                .formatted(partition, copied, before, found.differences()));
      }
    }
    for (List<OffsetSpan> left = found.spans(); !left.isEmpty(); ) {
      var question = new MirrorQuestion.CompareRecords(left, false);
      MirrorAnswer.Records records =
          target.insist(() -> ask(question, MirrorAnswer.Records.class), _ -> true);
      if (!records.differing().isEmpty()) {
        throw new Violation("A comparison finds other records: " + records.differing());
      }
      left = records.left();
    }
  }

  /**
   * Whether the source has data records in the range. Transaction markers do not count as stranded.
   */
  private boolean hasRecords(Partition partition, long from, long to) {
    return from < to
        && source.beginRead(partition, 0, from, to, false).await().records(to).stream()
            .anyMatch(it -> it.offset() >= from && !it.isMarker());
  }

  private <A extends MirrorAnswer> Optional<A> ask(MirrorQuestion question, Class<A> type) {
    Optional<DescribeConfigsResponse> response =
        target.ask(
            target.anyBroker(), 4, MirrorWire.ask(name(), question), DescribeConfigsResponse.class);
    LOG.info("{}: {}", question, response.map(it -> it.results().getFirst().errorMessage()));
    return response
        .filter(it -> it.results().getFirst().errorCode() == 0)
        .map(it -> MirrorWire.answer(it, type));
  }

  boolean hasReached(MirrorState state) {
    return mirrors().stream().anyMatch(it -> it.state().compareTo(state) >= 0);
  }

  List<String> topics() {
    return mirrors().stream().map(MirrorTopic::name).toList();
  }

  /** Returns the target's partitions of the mirror topics. */
  List<Partition> partitions() {
    List<String> topics = topics();
    return target.partitions().stream().filter(it -> topics.contains(it.topic())).toList();
  }

  List<Partition> partitionsToCopy() {
    return source.partitions().stream()
        .filter(it -> Migration.TOPICS.contains(it.topic()))
        .toList();
  }

  List<String> topicsToCopy() {
    return partitionsToCopy().stream().map(Partition::topic).distinct().toList();
  }

  boolean isCompacted(String topic) {
    return "compact"
        .equals(source.site().image().configs(ConfigResource.ofTopic(topic)).get("cleanup.policy"));
  }

  MirrorPartition noted(Partition partition) {
    return MirrorTopic.of(target.site().image(), partition.topic())
        .orElseThrow()
        .partition(partition.index());
  }

  void awaitTopics(List<String> topics) {
    poll(() -> topics().containsAll(topics), topics + " are not mirrored");
  }

  private void poll(BooleanSupplier condition, String otherwise) {
    scene.patience().poll(condition, () -> otherwise + ": " + diagnosis());
  }

  private List<Object> diagnosis() {
    List<Object> facts = new ArrayList<>(mirrors().stream().map(MirrorTopic::state).toList());
    for (int port : target.site().brokerPorts()) {
      describe(port)
          .ifPresent(
              found -> {
                facts.addAll(found.reports());
                found.progress().stream()
                    .filter(
                        it ->
                            !it.problem().isEmpty()
                                || it.phase() == Phase.CHECKING
                                || it.phase() == Phase.FINISHING)
                    .forEach(facts::add);
              });
    }
    return facts;
  }

  /**
   * Waits until the mirror progress reported by the partition's current leader satisfies {@code
   * isDone}.
   */
  void await(Partition partition, String verb, Predicate<MirrorProgress> isDone) {
    poll(() -> partitions().contains(partition), partition + " is not mirrored");
    scene.resolve(
        () -> {
          Optional<MirrorProgress> progress =
              describe(target.leader(partition)).stream()
                  .flatMap(it -> it.progress().stream())
                  .filter(
                      it ->
                          partition.equals(new Partition(it.topic(), it.partition()))
                              && it.leaderEpoch() == target.leaderEpoch(partition))
                  .findFirst();
          return progress.filter(isDone).isPresent()
              ? Optional.empty()
              : Optional.of("%s does not %s: %s".formatted(partition, verb, progress));
        });
  }

  /** Waits until the mirror reaches the source's current start and end offsets. */
  void awaitCopied(Partition partition) {
    long end = source.endOffset(partition);
    await(
        partition, "reach " + end, it -> it.phase() == Phase.COPYING && it.highWatermark() >= end);
    await(
        partition,
        "follow the log start",
        _ -> target.startOffset(partition) >= source.startOffset(partition));
  }

  void change(Action action, List<String> topics) {
    command(new MirrorCommand.Change(action, topics));
  }

  void pause(Partition partition) {
    change(Action.PAUSE, List.of(partition.topic()));
    await(partition, "pause", it -> it.phase() == Phase.PAUSED);
  }

  void resume(Partition partition) {
    change(Action.RESUME, List.of(partition.topic()));
  }

  void recover(Partition partition) {
    target.insist(
        () -> send(new MirrorCommand.Recover(List.of(partition.topic()))),
        _ -> noted(partition).cut().offset() == 0);
  }

  /**
   * Promotes the topics, and waits until all brokers accept writes. Always deletes a link that
   * still has other topics to mirror.
   */
  void promote(boolean isFailover) {
    boolean keepsLink = topics().containsAll(topicsToCopy()) && scene.chance().chance(500);
    target.insist(
        () -> {
          List<String> topics = topics();
          // On a retry the link may already be deleted, if only the response was lost.
          if (!arePromoted(target.site().image(), topics)) {
            change(isFailover ? Action.FAILOVER : Action.CUTOVER, topics);
          }
          poll(
              () -> {
                if (!isFailover) {
                  requireNotRefused(topics);
                }
                return arePromoted(target.site().image(), topics);
              },
              "The promotion does not end");
          return Optional.of(
              keepsLink
                  || send(new MirrorCommand.Delete())
                      .filter(it -> it.errorCode() == 0)
                      .isPresent());
        },
        isDone -> isDone);
    target.site().awaitKnown(image -> arePromoted(image, topics()), "A node misses the promotion");
  }

  /**
   * Requires that nothing blocks this lossless cutover. The one valid objection is that an old
   * primary has deleted records that a group has not read. That group is then excluded, as the
   * error message advises.
   */
  private void requireNotRefused(List<String> topics) {
    Predicate<Difference> refuses =
        it -> it.isFinal() && (it.topic().isEmpty() || topics.contains(it.topic()));
    boolean isReported =
        target.site().brokerPorts().stream()
            .flatMap(port -> describe(port).stream())
            .flatMap(it -> it.reports().stream())
            .flatMap(it -> it.differences().stream())
            .anyMatch(refuses);
    if (!isReported || hasReached(MirrorState.STOPPING)) {
      return;
    }
    // Compare again, as the tool does, because the report may be stale.
    Set<String> groups = new TreeSet<>();
    for (Difference it :
        ask(new MirrorQuestion.Compare(topics, List.of(), false), MirrorAnswer.Compared.class)
            .stream()
            .flatMap(found -> found.differences().stream())
            .filter(refuses)
            .toList()) {
      Matcher excuse = LACKS_RECORDS.matcher(it.text());
      if (!excuse.find()) {
        throw new Violation("A healthy cutover is refused: " + it.text());
      }
      groups.add(excuse.group(1));
    }
    if (!groups.isEmpty()) {
      exclude(groups);
    }
  }

  void exclude(Set<String> groups) {
    Set<String> all = new TreeSet<>(groups);
    MirrorLink.of(target.site().image(), name())
        .map(it -> it.stored().get(LinkSettings.GROUPS_EXCLUDE))
        .ifPresent(it -> all.addAll(List.of(it.split(",", -1))));
    command(
        new MirrorCommand.Alter(
            Map.of(LinkSettings.GROUPS_EXCLUDE, String.join(",", all)), List.of()));
  }

  private boolean arePromoted(ClusterImage image, List<String> topics) {
    return topics.stream()
        .allMatch(
            topic -> MirrorTopic.of(image, topic).filter(MirrorTopic::isPromoted).isPresent());
  }

  /**
   * Fails back, and returns the topics that had to be deleted and mirrored from scratch, as the
   * manual instructs.
   */
  List<String> failBack(List<String> topics) {
    List<String> left = new ArrayList<>(topics);
    boolean namesTopics = scene.chance().chance(500);
    target.insist(
        () -> {
          var response =
              send(new MirrorCommand.Failback(namesTopics ? List.copyOf(left) : List.of()));
          String message = response.map(it -> it.errorMessage()).orElse("");
          Matcher refusal = ONLY_REMOTE.matcher(message);
          if (refusal.find()) {
            left.remove(refusal.group(1));
            target.deleteTopic(refusal.group(1));
          } else if (response
                  .filter(it -> it.errorCode() == ErrorCode.POLICY_VIOLATION.code())
                  .isPresent()
              && !message.contains("stop its members")) {
            // "stop its members" is expected, because stopped members stay in their group until
            // their sessions time out.
            throw new Violation("A healthy failback is refused: " + message);
          }
          return response;
        },
        it -> it.errorCode() == 0);
    List<String> deleted = topics.stream().filter(it -> !left.contains(it)).toList();
    if (!deleted.isEmpty()) {
      command(new MirrorCommand.Start(deleted));
    }
    awaitTopics(topics);
    return deleted;
  }

  /** Enables tiering on new mirror topics, since tiering configs are not mirrored. */
  void tierMirrors() {
    Map<String, String> settings = target.site().mix().tiering().mirrorSettings();
    for (String topic : topics()) {
      ConfigResource resource = ConfigResource.ofTopic(topic);
      if (!isCompacted(topic)
          && !topic.equals(SourceDivergence.TOPIC)
          && !target.site().image().configs(resource).keySet().containsAll(settings.keySet())) {
        target.configure(resource, settings);
      }
    }
  }
}
