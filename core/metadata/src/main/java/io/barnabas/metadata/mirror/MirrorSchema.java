package io.barnabas.metadata.mirror;

import static io.barnabas.metadata.image.StateFormat.BOOLEAN;
import static io.barnabas.metadata.image.StateFormat.INT;
import static io.barnabas.metadata.image.StateFormat.LONG;
import static io.barnabas.metadata.image.StateFormat.TEXT;
import static io.barnabas.metadata.image.StateFormat.WORD;
import static io.barnabas.metadata.image.StateFormat.flag;
import static io.barnabas.metadata.image.StateFormat.list;
import static io.barnabas.metadata.image.StateFormat.record;
import static io.barnabas.protocol.mirror.LinkSettings.STORED;

import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.StateFormat;
import io.barnabas.metadata.image.StateKey;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorPartition.Cut;
import io.barnabas.protocol.mirror.MirrorPartition.End;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/** The cluster state entries used by mirroring. */
final class MirrorSchema {
  private static final StateFormat<Boolean> MARK = flag("", "false").orElse(false);
  private static final StateFormat<Long> HASH =
      TEXT.map(it -> Long.parseLong(it, 36), it -> Long.toString(it, 36));
  private static final StateFormat<MirrorPartition> PARTITION =
      record(
          MirrorPartition.class,
          flag("1", "0"),
          record(End.class, LONG, LONG, INT).orElse(End.NONE),
          record(Cut.class, LONG, INT).orElse(Cut.NONE));

  // Cluster-wide entries, stored with a link's settings under its prefix.
  static final StateKey<Long> REVISION = new StateKey<>("@revision", LONG.orElse(0L));
  static final StateKey<String> SOURCE = new StateKey<>("@source.cluster.id", TEXT.orElse(""));
  static final StateKey<Boolean> SHARES_IDS =
      new StateKey<>("@shares.producer.ids", BOOLEAN.orElse(false));
  static final StateKey<Boolean> DELETED = new StateKey<>("@deleted/", MARK);
  static final StateKey<Boolean> IGNORED = new StateKey<>("@ignored/", MARK);
  static final StateKey<List<Long>> ACLS = new StateKey<>("@acls/", list(HASH, " ", ""));

  // Per-topic entries.
  static final StateKey<Topic> TOPIC =
      new StateKey<>(
          STORED + "state",
          record(
              Topic.class,
              WORD,
              StateFormat.of(MirrorState::valueOf),
              LONG,
              StateFormat.of(Uuid::parse),
              LONG,
              BOOLEAN,
              WORD));
  static final StateKey<List<MirrorPartition>> PARTITIONS =
      new StateKey<>(STORED + "partitions.", list(PARTITION, ";", ";").orElse(List.of()));
  static final StateKey<Gaps> GAPS =
      new StateKey<>(STORED + "gaps.", record(Gaps.class, LONG, LONG, LONG).orElse(Gaps.NONE));
  static final StateKey<Long> PROMOTED_MS =
      new StateKey<>(STORED + "promoted.ms", LONG.orElse(-1L));

  static final StateKey<String> PLACEHOLDER =
      new StateKey<>(ClusterState.PREFIX + "mirror.placeholder", TEXT.orElse(""));

  private MirrorSchema() {}

  record Topic(
      String link,
      MirrorState state,
      long revision,
      Uuid sourceTopicId,
      long sinceMs,
      boolean isFailover,
      String sourceClusterId) {}
}
