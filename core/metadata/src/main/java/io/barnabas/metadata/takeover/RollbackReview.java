package io.barnabas.metadata.takeover;

import static io.barnabas.metadata.takeover.Finding.Weight.KEPT;
import static io.barnabas.metadata.takeover.Finding.Weight.LEFT_BEHIND;
import static io.barnabas.metadata.takeover.Finding.Weight.REFUSED;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.metadata.controller.node.TopicFeatureRules;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.image.RetentionHold;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what Apache Kafka would not serve as this cluster does. What would lose records or grant
 * access is refused.
 */
public final class RollbackReview {
  private static final int NAMED = 10;
  private static final Pattern OWN_CONFIG =
      Pattern.compile("durability|read\\.only|(confluent|schema)\\..*");

  /** What each feature brings, for those that applications notice. */
  private static final Map<KnownFeature, String> USES =
      new EnumMap<>(
          Map.of(
              KnownFeature.GROUP_VERSION, "groups with group.protocol=consumer",
              KnownFeature.SHARE_VERSION, "share groups",
              KnownFeature.STREAMS_VERSION, "Streams applications with group.protocol=streams"));

  private final ClusterImage image;
  private final Map<String, Short> levels;
  private final List<Finding> findings = new ArrayList<>();

  private RollbackReview(ClusterImage image, Map<String, Short> levels) {
    this.image = image;
    this.levels = levels;
  }

  /**
   * Returns the findings, as sentences that name a remedy.
   *
   * @param levels the feature levels with which Kafka will run
   */
  public static List<Finding> of(ClusterImage image, Map<String, Short> levels) {
    RollbackReview review = new RollbackReview(image, levels);
    review.reviewTopics();
    review.reviewAcls();
    review.reviewFeatures();
    return List.copyOf(review.findings);
  }

  /** Whether Kafka would lose records or grant more access, at the cluster's own feature levels. */
  public static boolean refuses(ClusterImage image) {
    return of(image, image.features()).stream().anyMatch(it -> it.weight() == REFUSED);
  }

  static boolean hasGroupConfigs(Map<String, Short> levels) {
    return reaches(levels, MetadataVersion.V4_0_IV0);
  }

  private static boolean reaches(Map<String, Short> levels, MetadataVersion version) {
    return levels.getOrDefault(KnownFeature.METADATA_VERSION.featureName(), (short) 0)
        >= version.level();
  }

  /** The first few names, and how many there are besides. */
  public static String some(Collection<String> names) {
    String first = names.stream().sorted().limit(NAMED).collect(Collectors.joining(", "));
    return names.size() <= NAMED ? first : first + " and " + (names.size() - NAMED) + " more";
  }

  private void add(Finding.Weight weight, Stream<String> subjects, UnaryOperator<String> text) {
    List<String> names = subjects.distinct().toList();
    if (!names.isEmpty()) {
      findings.add(new Finding(weight, text.apply(some(names))));
    }
  }

  private Stream<String> topics(Predicate<Map<String, String>> configs) {
    return image.topics().all().stream()
        .map(TopicImage::name)
        .filter(it -> configs.test(image.configs(ConfigResource.ofTopic(it))));
  }

  private void reviewTopics() {
    Tiering tiering = new Tiering(image);
    add(
        REFUSED,
        tiering.topics().filter(tiering::isOwn).map(TopicImage::name),
        it ->
            "Kafka can't read the bucket of the tiered topics "
                + it
                + ". Start Barnabas on all brokers, and have it download their records: set local.retention.ms=-2,local.retention.bytes=-2,remote.log.copy.disable=false,remote.storage.enable=false,remote.log.delete.on.disable=true on each");
    add(
        REFUSED,
        MirrorLink.all(image).stream().map(MirrorLink::name),
        it ->
            "Kafka would let clients write to the mirror topics of the links "
                + it
                + ". Start Barnabas, and delete the links");
    add(
        KEPT,
        topics(it -> !ScheduleSettings.targetIn(it).isEmpty()),
        it ->
            "Kafka delivers no pending records of the schedule topics "
                + it
                + ". They stay in those topics");
    add(
        KEPT,
        image.topics().all().stream()
            .flatMap(
                topic ->
                    image.configs(ConfigResource.ofTopic(topic.name())).keySet().stream()
                        .filter(OWN_CONFIG.asMatchPredicate())
                        .map(name -> name + " of " + topic.name())),
        it ->
            "Kafka ignores the topic configs "
                + it
                + ". It may require you to delete them before you change another config of their topic");
    add(
        KEPT,
        image.topics().all().stream()
            .map(TopicImage::name)
            .filter(it -> RetentionHold.of(image, it).restoredMs() > 0),
        it ->
            "Kafka applies retention at once to the restored topics "
                + it
                + ". Raise their retention first if it is still suspended");
    if (!TopicFeatureRules.admit(image, new BrokerRegistrationRequest())
        && image.brokers().size() > 1) {
      findings.add(
          Finding.kept(
              "A Barnabas controller admits no Kafka broker while the cluster has schedule topics or schema validation"));
    }
  }

  /** Kafka compares principals and, before 4.4, hosts as plain text. */
  private void reviewAcls() {
    boolean knowsNetworks = reaches(levels, MetadataVersion.V4_4_IV1);
    List<Acl> ignored =
        image.acls().byId().values().stream()
            .filter(
                it ->
                    it.principal().type().equals(UserGroups.TYPE)
                        || (!knowsNetworks && it.host().network() != null))
            .toList();
    add(
        REFUSED,
        ignored.stream().filter(it -> !it.allows()).map(RollbackReview::subjectOf),
        it ->
            "Kafka would ignore the DENY ACLs for "
                + it
                + ". Start Barnabas, and replace them with ACLs for single users and addresses");
    add(
        KEPT,
        ignored.stream().filter(Acl::allows).map(RollbackReview::subjectOf),
        it ->
            "Kafka grants nothing by the ACLs for "
                + it
                + ". Add ACLs for single users and addresses");
  }

  private static String subjectOf(Acl acl) {
    return acl.principal() + " from " + acl.host().text();
  }

  private void reviewFeatures() {
    add(
        KEPT,
        USES.keySet().stream()
            .filter(
                it ->
                    it.levelIn(image) > 0 && levels.getOrDefault(it.featureName(), (short) 0) == 0)
            .map(USES::get),
        it ->
            "At these feature levels, Kafka does not serve "
                + it
                + ". Committed offsets stay. If you use them, pass --release-version for a newer Kafka");
    add(
        LEFT_BEHIND,
        image.configs().keySet().stream()
            .filter(it -> it.type() == ConfigResource.Type.GROUP && !hasGroupConfigs(levels))
            .map(ConfigResource::name),
        it ->
            "Kafka before 4.0 has no group configs, so those of the groups " + it + " are dropped");
  }
}
