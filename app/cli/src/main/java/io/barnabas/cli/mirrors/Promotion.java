package io.barnabas.cli.mirrors;

import io.barnabas.client.ClientException;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.client.mirror.MirrorPace;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorState;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that make mirror topics writable. The brokers do the work; this class waits and
 * reports.
 */
record Promotion(MirrorAdmin admin, String link, PrintStream out, CommandPoller waiting) {
  private static final String PENDING =
      "The cutover stays pending after this tool exits. Run --cutover to wait for it again, or --cutover --cancel to cancel it.";
  private static final String UNCHANGED = "This command changed nothing.";

  void cutOver(TopicChoice choice, boolean keepsSourceWritable) {
    // Wait for the link's report, which is the only list of source topics that are not mirrored.
    if (!choice.excluded().isEmpty()) {
      waiting.until(
          () ->
              admin.status(link).report().isPresent()
                  ? List.of()
                  : List.of("the link has not reported yet"),
          UNCHANGED);
    }
    LinkStatus all = admin.status(link);
    LinkStatus before = toPromote(all, choice, Action.CUTOVER);
    boolean isPending = !before.names(it -> it.state() == MirrorState.DRAINING).isEmpty();
    requireNoFailure(before, isPending ? PENDING : UNCHANGED);
    List<String> differences = lasting(all, choice);
    callOffFor(differences, before);
    refuse(differences, UNCHANGED);
    if (keepsSourceWritable) {
      admin.run(
          link,
          new MirrorCommand.Alter(Map.of(LinkSettings.SOURCE_LOCK_ENABLE, "false"), List.of()));
    }
    releaseOthers(all, choice);
    Set<String> wasPromoted = Set.copyOf(before.names(TopicStatus::isPromoted));
    LinkStatus after = promote(Action.CUTOVER, before, choice);
    List<String> failedOver = after.names(it -> it.stored().isFailover());
    if (!failedOver.isEmpty()) {
      String loss =
          "records may be missing, because a failover promoted "
              + MirrorText.topics(failedOver)
              + ". --failover prints its report.";
      // An operator may first fail over a topic that can't be cut over. That must not fail the
      // cutover of the remaining topics.
      if (failedOver.size() == after.topics().size() || !wasPromoted.containsAll(failedOver)) {
        throw new ClientException(loss);
      }
      MirrorText.section(out, "Not cut over", List.of(loss));
    }
    new Verification(admin, link, out)
        .afterCutover(choice, after.names(it -> !wasPromoted.contains(it.name())));
    if (before.topics().stream().allMatch(TopicStatus::isPromoted)
        && before.topics().size() == after.topics().size()) {
      out.println(
          "This command changed nothing: link "
              + link
              + " had promoted these topics in this cluster before.");
    }
    out.println("Cutover complete. Point the clients of these topics at this cluster.");
  }

  /**
   * Cancels the pending cutovers of excluded topics. All pending cutovers of a link finish
   * together, so a stuck topic would block the rest.
   */
  private void releaseOthers(LinkStatus all, TopicChoice choice) {
    Predicate<String> chosen = choice.toPromote(all, Action.CUTOVER);
    Map<Boolean, List<String>> pending =
        all.names(it -> it.state() == MirrorState.DRAINING && !chosen.test(it.name())).stream()
            .collect(
                Collectors.partitioningBy(
                    it -> choice.excludes(it) || it.equals(SchemasTopic.NAME)));
    List<String> excluded = pending.getOrDefault(true, List.of());
    if (!excluded.isEmpty()) {
      admin.run(link, new MirrorCommand.Change(Action.CANCEL_CUTOVER, excluded));
      out.println("Called off, and still mirrors: " + MirrorText.topics(excluded));
    }
    MirrorText.section(
        out,
        "Pending too, and finishing together unless you --exclude them",
        pending.getOrDefault(false, List.of()));
  }

  /**
   * Returns the permanent differences that block the cutover. Differences in already promoted
   * topics don't block it; the final comparison reports them.
   */
  private List<String> lasting(LinkStatus all, TopicChoice choice) {
    Set<String> promoted = Set.copyOf(all.names(TopicStatus::isPromoted));
    List<Difference> found =
        all.only(choice.withSchemas().and(it -> !promoted.contains(it))).differences();
    if (Verification.texts(found, false).isEmpty()) {
      return List.of();
    }
    // Compare again, because the operator may have fixed the differences since the last report.
    return Verification.texts(
        new Verification(admin, link, out)
            .glance(choice)
            .map(
                it ->
                    it.stream()
                        .filter(one -> one.isFinal() && !promoted.contains(one.topic()))
                        .toList())
            .orElse(found),
        false);
  }

  private void callOffFor(List<String> differences, LinkStatus status) {
    List<String> draining = status.names(it -> it.state() == MirrorState.DRAINING);
    if (!differences.isEmpty() && !draining.isEmpty()) {
      admin.run(link, new MirrorCommand.Change(Action.CANCEL_CUTOVER, draining));
      refuse(differences, "The cutover is called off, and its topics are still mirrors.");
    }
  }

  private void refuse(List<String> differences, String standing) {
    if (!differences.isEmpty()) {
      MirrorText.section(out, "Differences", differences);
      throw new ClientException(
          "the clusters differ: %s%nFix the differences, or skip those topics with --exclude. %s"
              .formatted(MirrorText.some(differences, "; ", 1), standing));
    }
  }

  void failOver(TopicChoice choice) {
    LinkStatus before = toPromote(admin.status(link), choice, Action.FAILOVER);
    FailoverReport.print(out, before, promote(Action.FAILOVER, before, choice));
  }

  private static LinkStatus toPromote(LinkStatus all, TopicChoice choice, Action action) {
    var _ = choice.of(all); // refuses a name that matches no topic
    return all.only(choice.toPromote(all, action));
  }

  void cancel(TopicChoice choice) {
    LinkStatus all = admin.status(link);
    Predicate<TopicStatus> isDraining = it -> it.state() == MirrorState.DRAINING;
    if (!choice.of(all).names(isDraining).isEmpty()) {
      List<String> draining = all.only(choice.withSchemas()).names(isDraining);
      admin.run(link, new MirrorCommand.Change(Action.CANCEL_CUTOVER, draining));
    }
    LinkStatus after = choice.of(admin.status(link));
    out.println(
        "Still mirrors, with no cutover pending: "
            + MirrorText.topics(after.names(Promotion::isStaying)));
    List<String> late = after.names(it -> !isStaying(it));
    if (!late.isEmpty()) {
      throw new ClientException("too late, copying has ended for " + MirrorText.topics(late));
    }
  }

  private LinkStatus promote(Action action, LinkStatus before, TopicChoice choice) {

    Set<String> asked = new TreeSet<>();
    MirrorPace pace = new MirrorPace();
    if (askForNew(action, before, asked) && action == Action.CUTOVER) {
      out.println(PENDING);
    }
    waiting.until(
        () -> {
          LinkStatus all = admin.status(link);
          LinkStatus now = all.only(choice.toPromote(all, action).or(asked::contains));
          if (askForNew(action, now, asked)) {
            return List.of("the source has new topics");
          }
          requireAllUnderWay(now, asked);
          if (now.topics().stream().allMatch(TopicStatus::isPromoted)) {
            return admin.whyNotWritable(link, asked);
          }
          if (action == Action.CUTOVER) {
            requireNoFailure(now, PENDING);
            callOffFor(lasting(all, choice), now);
          }
          return reasons(now, pace);
        },
        action == Action.CUTOVER
            ? PENDING
            : "The failover continues. Run --failover to wait for it again.");
    LinkStatus whole = admin.status(link);
    LinkStatus after = whole.only(asked::contains);
    // The link stops reporting on a promoted topic. Only a cutover has copied its offsets since.
    Stream<String> earlier =
        action == Action.CUTOVER
            ? before.topics().stream().flatMap(TopicStatus::gaps)
            : before.notCopied().stream();
    MirrorText.section(
        out, "Not copied", Stream.concat(after.notCopied().stream(), earlier).distinct().toList());
    out.println("Writable: " + MirrorText.topics(List.copyOf(asked)));
    if (whole.names(Promotion::isStaying).contains(SchemasTopic.NAME)) {
      out.println(
          "The schema registry stays read-only until you promote the link's last topics, or name _schemas in --topics.");
    }
    return after;
  }

  /**
   * Requests promotion of the topics not yet in {@code asked}, and returns whether there were any.
   * The link may create topics while a cutover is pending.
   */
  private boolean askForNew(Action action, LinkStatus status, Set<String> asked) {
    List<String> topics = status.names(it -> !it.isPromoted() && !asked.contains(it.name()));
    if (!topics.isEmpty()) {
      admin.run(link, new MirrorCommand.Change(action, topics));
      out.println(
          (action == Action.CUTOVER ? "Cutting over: " : "Failing over: ")
              + MirrorText.topics(topics));
    }
    asked.addAll(status.names(_ -> true));
    return !topics.isEmpty();
  }

  private static void requireAllUnderWay(LinkStatus status, Set<String> asked) {
    Set<String> underWay = Set.copyOf(status.names(it -> !isStaying(it)));
    List<String> others = asked.stream().filter(it -> !underWay.contains(it)).toList();
    if (!others.isEmpty()) {
      throw new ClientException("called off or deleted meanwhile: " + MirrorText.topics(others));
    }
  }

  private static void requireNoFailure(LinkStatus status, String standing) {
    List<String> failed = status.names(TopicStatus::hasFailed);
    if (!failed.isEmpty()) {
      throw new ClientException(
          "partitions have failed in %s. --describe shows the cause; --recover copies them again, and --failover promotes them as they are.%n%s"
              .formatted(MirrorText.topics(failed), standing));
    }
  }

  private static boolean isStaying(TopicStatus topic) {
    return topic.state() == MirrorState.MIRRORING || topic.state() == MirrorState.PAUSED;
  }

  private static List<String> reasons(LinkStatus status, MirrorPace pace) {
    List<String> reasons = new ArrayList<>();
    boolean needsSource =
        status.topics().stream().anyMatch(it -> it.state() == MirrorState.DRAINING);
    if (needsSource && status.lag() > 0) {
      reasons.add(MirrorText.progress(status.lag(), pace.add(status, CommandPoller.nowMs())));
    }
    reasons.addAll(needsSource ? status.linkProblems() : status.failures());
    reasons.addAll(status.waitsFor());
    status.topics().forEach(it -> reasons.addAll(it.problems()));
    return reasons.isEmpty()
        ? status.topics().stream()
            .filter(it -> !it.isPromoted())
            .map(it -> it.name() + " is " + it.state())
            .toList()
        : reasons;
  }
}
