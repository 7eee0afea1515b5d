package io.barnabas.metadata.mirror;

import static io.barnabas.metadata.mirror.MirrorSchema.ACLS;
import static io.barnabas.metadata.mirror.MirrorSchema.DELETED;
import static io.barnabas.metadata.mirror.MirrorSchema.IGNORED;
import static io.barnabas.metadata.mirror.MirrorSchema.REVISION;
import static io.barnabas.metadata.mirror.MirrorSchema.SHARES_IDS;
import static io.barnabas.metadata.mirror.MirrorSchema.SOURCE;

import io.barnabas.config.ClusterConfig;
import io.barnabas.environment.Randomness;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TextSizes;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles a command on a mirror link. Each method returns the metadata records to write, or throws
 * {@link RefusedException}.
 */
public final class LinkChange {
  private static final int MAX_LINKS = 100;

  /** All links must fit in one znode. */
  static final int MAX_BYTES = 768 << 10;

  private static final int MAX_ACLS = 20_000;
  private static final int ACL_VALUES = 64;

  private final ClusterImage image;
  private final ClusterConfig cluster;
  private final String name;
  private final long nowMs;
  private final Map<String, String> before;
  private final Map<String, String> wanted;

  public LinkChange(ClusterImage image, ClusterConfig cluster, String name, long nowMs) {
    this.image = image;
    this.cluster = cluster;
    this.name = name;
    this.nowMs = nowMs;
    before = MirrorLink.of(image, name).map(MirrorLink::stored).orElse(Map.of());
    wanted = new TreeMap<>(before);
  }

  /**
   * Whether a broker may register. A broker without mirroring support would accept writes to mirror
   * topics.
   */
  public static boolean admits(ClusterImage image, BrokerRegistrationRequest broker) {
    return broker.features().stream().anyMatch(it -> it.name().equals(MirrorLink.FEATURE.name()))
        || MirrorLink.all(image).isEmpty();
  }

  public List<Message> create(
      Map<String, String> settings, List<Integer> unableControllers, Randomness randomness) {
    LinkChecks.require(
        name.matches("\\w[\\w.-]{0,99}"),
        "A mirror's name has up to 100 letters, digits, '.', '_' and '-', and begins with neither '.' nor '-'.");
    wanted.keySet().removeIf(it -> !it.startsWith("@") && !it.equals(LinkSettings.TOPICS_INCLUDE));
    settings.forEach(this::set);
    if (!before.isEmpty()) {
      if (!wanted.equals(before)) {
        throw new RefusedException(
            ErrorCode.DUPLICATE_RESOURCE,
            "The mirror " + name + " exists with other settings. Change it with --alter.");
      }
      return List.of();
    }
    Set<Integer> unable = new TreeSet<>(unableControllers);
    image.brokers().values().stream()
        .filter(it -> !it.features().contains(MirrorLink.FEATURE))
        .forEach(it -> unable.add(it.id()));
    allow(
        unable.isEmpty(),
        "The nodes "
            + unable
            + " run Apache Kafka or a Barnabas without mirroring. Replace them, or unregister those that were removed permanently.");
    allow(
        MirrorLink.all(image).size() < MAX_LINKS,
        "A cluster has at most " + MAX_LINKS + " mirrors.");
    SHARES_IDS.write(wanted, image.nextProducerId() != 0);
    List<Message> records = revised();
    // Both clusters allocate producer ids from 0. Skip ahead, because a shared id would make
    // records look like duplicates.
    if (image.nextProducerId() < Long.MAX_VALUE / 2) {
      long gap = (1L << 40) + Math.floorMod(randomness.nextLong(), (1L << 48) - (1L << 40));
      records.addFirst(
          new ProducerIdsRecord().brokerId(-1).nextProducerId(image.nextProducerId() + gap));
    }
    return records;
  }

  public List<Message> alter(MirrorCommand.Alter command) {
    MirrorLink old = existing();
    for (String key : command.remove()) {
      wanted.remove(LinkChecks.checkSetting(key, "") ? key : IGNORED.at(key).name());
    }
    Map<String, String> settings = new TreeMap<>(command.set());
    String source = settings.remove(LinkSettings.SOURCE_CLUSTER_ID);
    settings.forEach(this::set);
    MirrorLink next = new MirrorLink(name, wanted);
    boolean isMoved =
        !old.list(LinkSettings.BOOTSTRAP_SERVERS).equals(next.list(LinkSettings.BOOTSTRAP_SERVERS));
    // Require the credentials again, or anyone who may alter the link could send its password to
    // their own server.
    if (wanted.containsKey(LinkChecks.JAAS)
        && (isMoved || !old.security().equals(next.security()))) {
      LinkChecks.require(
          command.set().containsKey(LinkChecks.JAAS),
          "Give "
              + LinkChecks.JAAS
              + " again when you change bootstrap.servers or security settings.");
    }
    if (isMoved && MirrorTopic.all(image, name).isEmpty()) {
      SOURCE.write(wanted, "");
    }
    if (source != null) {
      SOURCE.write(wanted, checkedId(source.strip()));
    }
    forgetDeleted(next.possibleTopics().negate());
    return revised();
  }

  public List<Message> start(List<String> patterns) {
    MirrorLink link = existing();
    var excluded = new NameFilter(link.list(LinkSettings.TOPICS_EXCLUDE), List.of());
    var started = new NameFilter(patterns, List.of());
    for (String topic : started.names()) {
      LinkChecks.require(
          !excluded.test(topic),
          topic + " matches " + LinkSettings.TOPICS_EXCLUDE + ": alter that first.");
    }
    set(
        LinkSettings.TOPICS_INCLUDE,
        Stream.concat(link.list(LinkSettings.TOPICS_INCLUDE).stream(), patterns.stream())
            .distinct()
            .collect(Collectors.joining(",")));
    forgetDeleted(started);
    return revised();
  }

  private void forgetDeleted(Predicate<String> which) {
    existing().deletedTopics().stream()
        .filter(which)
        .forEach(it -> DELETED.at(it).write(wanted, false));
  }

  public List<Message> delete() {
    List<String> mirrors =
        MirrorTopic.all(image, name).stream()
            .filter(it -> !it.isPromoted())
            .map(MirrorTopic::name)
            .toList();
    allow(
        mirrors.isEmpty(),
        "The mirror "
            + name
            + " has read-only topics. Cut over, fail over or delete them first: "
            + mirrors);
    wanted.clear();
    List<Message> records = records();
    // A single node of 0.7.0 or earlier finalized this feature with its first link.
    if (image.features().containsKey(MirrorLink.FEATURE.name())
        && MirrorLink.all(image).stream().allMatch(it -> it.name().equals(name))) {
      records.add(new FeatureLevelRecord().name(MirrorLink.FEATURE.name()).featureLevel((short) 0));
    }
    return records;
  }

  public List<Message> pin(MirrorCommand.Pin command) {
    MirrorLink link = existing();
    String id = checkedId(command.sourceClusterId());
    if (!id.equals(link.sourceClusterId())) {
      if (link.revision() != command.linkRevision()) {
        throw new RefusedException(
            ErrorCode.INVALID_UPDATE_VERSION, "The mirror " + name + " has changed meanwhile.");
      }
      if (!link.sourceClusterId().isEmpty()) {
        throw new RefusedException(
            ErrorCode.INCONSISTENT_CLUSTER_ID,
            "The mirror %s copies the cluster %s, not %s."
                .formatted(name, link.sourceClusterId(), id));
      }
      SOURCE.write(wanted, id);
    }
    return records();
  }

  private static String checkedId(String id) {
    LinkChecks.require(
        !id.isEmpty() && id.length() <= 255,
        "The source's cluster id must have 1 to 255 characters.");
    return id;
  }

  public List<Message> noteAcls(MirrorCommand.NoteAcls command) {
    Set<Long> hashes = new TreeSet<>(existing().copiedAcls());
    command.remove().forEach(hashes::remove);
    hashes.addAll(command.add());
    allow(hashes.size() <= MAX_ACLS, "A mirror copies at most " + MAX_ACLS + " ACLs.");
    wanted.keySet().removeIf(it -> it.startsWith(ACLS.name()));
    hashes.stream()
        .collect(Collectors.groupingBy(it -> Math.floorMod(it, ACL_VALUES)))
        .forEach((number, some) -> ACLS.at(number).write(wanted, some));
    allow(
        wanted.values().stream().allMatch(MessageWriter::canWrite),
        "Too many hashes of ACLs are alike.");
    return records();
  }

  private MirrorLink existing() {
    if (before.isEmpty()) {
      throw MirrorLink.unknown(name);
    }
    return new MirrorLink(name, before);
  }

  private void set(String key, String value) {
    if (LinkChecks.checkSetting(key, value)) {
      wanted.put(key, value.strip());
    } else {
      IGNORED.at(key).write(wanted, true);
    }
  }

  /**
   * Revisions are based on the clock, so that a recreated link does not reuse its predecessor's
   * revisions.
   */
  private List<Message> revised() {
    MirrorLink link = new MirrorLink(name, wanted);
    LinkChecks.check(link, cluster.zooKeeper().isPresent());
    if (!wanted.equals(before)) {
      REVISION.write(wanted, Math.max(link.revision() + 1, nowMs));
    }
    return records();
  }

  private List<Message> records() {
    Map<String, String> from = prefixed(before);
    Map<String, String> to = prefixed(wanted);
    long growth = bytesOf(to) - bytesOf(from);
    allow(
        growth <= 0 || bytesOf(image.state(ConfigResource.ALL_BROKERS)) + growth <= MAX_BYTES,
        "The settings of all mirrors may take " + MAX_BYTES + " bytes.");
    return ConfigResource.ALL_BROKERS.changes(from, to);
  }

  private Map<String, String> prefixed(Map<String, String> stored) {
    return stored.entrySet().stream()
        .collect(
            Collectors.toMap(it -> MirrorLink.prefix(name) + it.getKey(), Map.Entry::getValue));
  }

  static long bytesOf(Map<String, String> configs) {
    return TextSizes.ofConfigs(ConfigResource.ALL_BROKERS, configs);
  }

  static void allow(boolean holds, String otherwise) {
    if (!holds) {
      throw new RefusedException(ErrorCode.POLICY_VIOLATION, otherwise);
    }
  }
}
