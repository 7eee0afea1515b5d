package io.barnabas.metadata.session;

import io.barnabas.environment.EarlyVerdict;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.Demotion;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.election.Remainder;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One pass over all partitions, which takes replicas out of the ISRs that can spare them. */
final class IsrShrink {
  private static final Logger log = LoggerFactory.getLogger(IsrShrink.class);

  private final Controller controller;
  private final ClusterImage image;
  private final Elections elections;
  private final PeerReports reports;
  private final Set<Integer> well;
  private final BiPredicate<Integer, String> mustKeepLeading;
  private final Set<Integer> needed = new TreeSet<>();
  private final List<Change> refused = new ArrayList<>();
  private final Map<Integer, Demotion> byLeader = new TreeMap<>();

  private record Change(TopicImage topic, int number, List<Integer> leaving) {
    PartitionImage partition() {
      return topic.partitions().get(number);
    }

    List<Integer> isr() {
      return partition().isr().stream().filter(it -> !leaving.contains(it)).toList();
    }
  }

  /**
   * @param well the brokers that may take over
   * @param mustKeepLeading by leader and topic
   */
  IsrShrink(
      Controller controller,
      PeerReports reports,
      Set<Integer> well,
      BiPredicate<Integer, String> mustKeepLeading) {
    this.mustKeepLeading = mustKeepLeading;
    this.controller = controller;
    this.image = controller.image();
    this.elections = controller.elections();
    this.reports = reports;
    this.well = well;
  }

  /**
   * Returns the brokers that some partition needs, removes those wherever it can, and moves their
   * other leaderships. The caller fences the others.
   */
  Set<Integer> without(Set<Integer> ill) {
    List<Change> changes = plan(it -> it.isr().stream().filter(ill::contains).toList());
    handOver();
    submit(
        changes.stream().filter(it -> it.leaving().stream().anyMatch(needed::contains)).toList());
    return needed;
  }

  /** Removes a leader that most replicas can't reach, or the few followers that can't reach it. */
  void ofCuts(IntToLongFunction timeoutMs) {
    List<Change> changes = plan(it -> cutOff(it, timeoutMs));
    handOver()
        .forEach(
            id ->
                log.warn(
                    "Broker {} hands over leaderships: its followers can't fetch from it. Check the network and the inter-broker listener",
                    id));
    submit(changes);
    Map<Integer, Integer> counts = new TreeMap<>();
    changes.forEach(it -> it.leaving().forEach(id -> counts.merge(id, 1, Integer::sum)));
    counts.forEach(
        (id, count) ->
            log.warn(
                "Broker {} leaves the ISR of {} partitions: replication between it and other brokers fails. Check the network and the inter-broker listener",
                id,
                count));
  }

  /** A leader that its ISR needs stays in it as a follower. Returns the leaders that hand over. */
  private Set<Integer> handOver() {
    Set<Integer> leaders = new TreeSet<>();
    for (Change kept : refused) {
      PartitionImage partition = kept.partition();
      Optional<Integer> successor =
          partition.replicas().stream()
              .filter(kept.isr()::contains)
              .filter(it -> well.contains(it) && elections.isInService(it))
              .findFirst();
      if (kept.leaving().contains(partition.leader()) && successor.isPresent()) {
        demotionOf(kept).ifPresent(it -> it.handOver(kept.topic(), kept.number(), successor.get()));
        leaders.add(partition.leader());
      }
    }
    return leaders;
  }

  private List<Integer> cutOff(PartitionImage partition, IntToLongFunction timeoutMs) {
    int leader = partition.leader();
    List<Integer> followers =
        partition.replicas().stream().filter(it -> reports.isCut(it, leader, timeoutMs)).toList();
    // A follower that has left the ISR, perhaps over this cut, is still a witness.
    boolean blamesLeader = 2 * followers.size() > partition.replicas().size();
    List<Integer> all =
        partition.replicas().stream()
            .filter(it -> partition.isr().contains(it) || (blamesLeader && followers.contains(it)))
            .toList();
    List<Integer> leaving =
        blamesLeader ? List.of(leader) : followers.stream().filter(all::contains).toList();
    if (leaving.isEmpty()) {
      return leaving;
    }
    List<Integer> rest = all.stream().filter(it -> !leaving.contains(it)).toList();
    long connected =
        rest.stream()
            .filter(well::contains)
            .filter(id -> rest.stream().noneMatch(other -> reports.names(other, id)))
            .count();
    return EarlyVerdict.isAllowed(leaving.size(), connected, all.size()) ? leaving : List.of();
  }

  private List<Change> plan(Function<PartitionImage, List<Integer>> leavingOf) {
    List<Change> changes = new ArrayList<>();
    for (TopicImage topic : image.topics().all()) {
      for (int number = 0; number < topic.partitions().size(); number++) {
        List<Integer> leaving = leavingOf.apply(topic.partitions().get(number));
        int leader = topic.partitions().get(number).leader();
        if (leaving.contains(leader) && mustKeepLeading.test(leader, topic.name())) {
          needed.addAll(leaving);
        } else if (!leaving.isEmpty() && canSpare(topic, number, leaving)) {
          changes.add(new Change(topic, number, leaving));
        } else if (!leaving.isEmpty()) {
          needed.addAll(leaving);
          refused.add(new Change(topic, number, leaving));
        }
      }
    }
    return changes;
  }

  private boolean canSpare(TopicImage topic, int number, List<Integer> leaving) {
    return elections.canSpare(
        topic,
        number,
        leaving.getFirst(),
        id -> well.contains(id) && !leaving.contains(id),
        Remainder.MINIMUM);
  }

  private void submit(List<Change> changes) {
    for (Change change : changes) {
      demotionOf(change).ifPresent(it -> it.add(change.topic(), change.number(), change.isr()));
    }
    byLeader.values().forEach(it -> Stages.watch(controller.submit(it.command())));
  }

  private Optional<Demotion> demotionOf(Change change) {
    return Optional.ofNullable(image.brokers().get(change.partition().leader()))
        .map(
            leader ->
                byLeader.computeIfAbsent(
                    leader.id(), id -> new Demotion(leader, !reports.reports(id))));
  }
}
