package io.barnabas.zookeeper.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.ImageDifference;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.metadata.store.MetadataRecordCodec;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.zookeeper.session.Change;
import io.barnabas.zookeeper.session.Znodes;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a cluster's image from its znodes, and finds the edits that lead to another image.
 *
 * <p>ZooKeeper can't write a large change at once. So the edits are ordered: wherever they break
 * off, the next controller finds a state that it can go on from.
 */
public final class ClusterZnodes {
  /** Where writers leave a note for Kafka's brokers. Ours hear of changes from the controller. */
  public static final List<String> NOTIFICATIONS =
      List.of(
          "/config/changes",
          "/kafka-acl-changes",
          "/kafka-acl-extended-changes",
          "/isr_change_notification",
          "/log_dir_event_notification");

  private static final String PRODUCER_IDS = "/latest_producer_id_block";
  private static final int PRODUCER_ID_BLOCK = 1_000;

  /** Kafka has no znode for a broker that is away, nor for whether one is fenced. */
  private static final String REGISTRATIONS = "/barnabas/brokers";

  /** The znodes below which all state is. */
  public static final List<String> ROOTS =
      List.of(
          TopicZnodes.TOPICS,
          "/config",
          "/admin",
          AclZnodes.LITERAL,
          AclZnodes.EXTENDED,
          PRODUCER_IDS,
          REGISTRATIONS,
          StateZnodes.ROOT,
          TokenZnodes.TOKENS,
          "/kafka-acl-changes",
          "/kafka-acl-extended-changes",
          "/isr_change_notification",
          "/log_dir_event_notification");

  /** Kafka's tools count on these. */
  private static final List<String> FOLDERS =
      List.of(
          "/brokers/ids",
          "/brokers/seqid",
          "/consumers",
          TopicZnodes.DELETIONS,
          ConfigZnodes.TOPICS,
          "/config/brokers",
          "/config/clients",
          "/config/users",
          "/config/ips",
          "/config/changes");

  /** The top znodes of a cluster, which may share the level with other programs. */
  private static final List<String> PROTECTED =
      Stream.concat(
              Stream.concat(
                      ROOTS.stream(),
                      Stream.of(
                          "/cluster", "/consumers", "/controller", "/controller_epoch", "/feature"))
                  .map(path -> path.replaceFirst("(?<=.)/.*", ""))
                  .filter(path -> !path.equals("/config")),
              Stream.of("/config"))
          .distinct()
          .toList();

  private final Mirror mirror;
  private final TopicZnodes topics;
  private final ConfigZnodes configs;
  private final StateZnodes state;
  private final AclZnodes acls;

  public ClusterZnodes(Mirror mirror) {
    this.mirror = mirror;
    this.topics = new TopicZnodes(mirror);
    this.configs = new ConfigZnodes(mirror);
    this.state = new StateZnodes(mirror, configs);
    this.acls = new AclZnodes(mirror);
  }

  /** Makes the znodes that an empty cluster has. */
  public static void prepare(Znodes znodes) {
    Stream.concat(ROOTS.stream(), FOLDERS.stream()).forEach(path -> znodes.ensure(path, ""));
    znodes.ensure(
        "/feature", Json.ofVersion(1).put("status", 1).putPOJO("features", Map.of()).toString());
    znodes.protect(PROTECTED);
  }

  /**
   * The cluster as the znodes have it. Topics and partitions that a tool has only named get their
   * ids and first leaders.
   *
   * @param known its partitions and its state count more than their znodes, for only the controller
   *     may change them
   */
  public ClusterImage read(ClusterImage known) {
    ImageDelta delta = new ImageDelta(ClusterImage.empty(known.clusterId()));
    // The last release with ZooKeeper. All features that came later stay off.
    KnownFeature.recordsAt(MetadataVersion.V3_9_IV0).forEach(delta::replay);
    for (String id : mirror.children(REGISTRATIONS)) {
      delta.replay(mirror.json(REGISTRATIONS + "/" + id).value("record", ClusterZnodes::decode));
    }
    topics.read(known.topics(), delta.apply(), delta::replay);
    TopicsImage found = delta.apply().topics();
    configs.read(found, delta::replay);
    state.read(known, found, delta::replay);
    acls.read(delta::replay);
    TokenZnodes.read(mirror, delta::replay);
    delta.replay(new ProducerIdsRecord().nextProducerId(nextProducerId()));
    return delta.applyUpTo(known.offset());
  }

  private long nextProducerId() {
    return mirror.text(PRODUCER_IDS).isEmpty()
        ? 0
        : mirror.json(PRODUCER_IDS).value("block_end", Long::valueOf) + 1;
  }

  /** The edits that give the znodes what they lack of an image. */
  public Edits complete(ClusterImage image) {
    ClusterImage empty = ClusterImage.empty(image.clusterId());
    Edits edits = edits(empty, image, ImageDifference.between(empty, image));
    state.complete(image, edits);
    return edits;
  }

  /**
   * The edits for a change. A topic's configs are there before the topic is. A broker is fenced
   * after others lead its partitions, so that it is fenced again where that broke off. Producer ids
   * move on before a link is there, and a link notes a deleted mirror topic before that is gone.
   *
   * @throws MetadataStoreException if ZooKeeper can't hold it
   */
  public Edits edits(ClusterImage before, ClusterImage after, ImageDelta delta) {
    Edits edits = new Edits();
    long next = after.nextProducerId();
    if (next != before.nextProducerId() && next > nextProducerId()) {
      edits.put(
          PRODUCER_IDS,
          Json.ofVersion(1)
              .put("broker", 0)
              .put("block_start", Long.toString(Math.max(0, next - PRODUCER_ID_BLOCK)))
              .put("block_end", Long.toString(next - 1))
              .toString());
    }
    state.write(before, after, delta, edits);
    configs.writeOthers(before, after, delta, edits);
    delta.topics().deleted().forEach(topic -> TopicZnodes.delete(topic.name(), edits));
    delta.topics().deleted().forEach(topic -> StateZnodes.delete(topic, edits));
    configs.writeTopics(before, after, delta, edits);
    topics.write(before, after, delta.topics(), edits);
    acls.write(before.acls(), after.acls(), edits);
    TokenZnodes.write(mirror, before, after, edits);
    delta.brokers().changed().forEach(id -> write(id, after.brokers().get(id), edits));
    return edits;
  }

  /** The edits that leave an empty cluster. */
  public Edits clear() {
    Edits edits = new Edits();
    for (String root : ROOTS) {
      mirror.descendants(root).stream()
          .map(it -> root + "/" + it)
          .filter(path -> !FOLDERS.contains(path))
          .forEach(edits::delete);
    }
    return edits;
  }

  /** The configs that were set at run time and can't be read here, each with its znode. */
  public List<String> encryptedConfigs() {
    return configs.encrypted();
  }

  private void write(int id, @Nullable BrokerRegistration broker, Edits edits) {
    String path = REGISTRATIONS + "/" + id;
    if (broker == null) {
      edits.delete(path);
      return;
    }
    ByteBuffer record = Base64.getEncoder().encode(MetadataRecordCodec.encode(broker.toRecord()));
    String text = Json.ofVersion(1).put("record", UTF_8.decode(record).toString()).toString();
    mirror.putIfOther(path, text, edits);
  }

  private static Message decode(String text) {
    return MetadataRecordCodec.decode(ByteBuffer.wrap(Base64.getDecoder().decode(text)));
  }

  /** Deletes all ACLs of one resource, while no controller runs. Blocking. */
  public static void deleteAcls(Znodes znodes, ResourcePattern resource) {
    String path = AclZnodes.path(resource);
    znodes.read(path).ifPresent(it -> znodes.write(List.of(new Change.Delete(path, it.version()))));
  }
}
