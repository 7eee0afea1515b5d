package io.barnabas.zookeeper;

import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.zookeeper.layout.LiveBroker;
import io.barnabas.zookeeper.session.Change;
import io.barnabas.zookeeper.session.Znodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows this broker below {@code /brokers/ids}, and looks at who else is there. Blocking. */
final class Presence {
  private static final Logger log = LoggerFactory.getLogger(Presence.class);

  private final Candidate self;
  private final long patienceEndNs;
  private final CompletableFuture<Void> shown = new CompletableFuture<>();
  private @Nullable String text;
  private String lastObstacle = "";
  private boolean isAdmitted;

  /** The znode of a killed broker stays until its session ends; servers round that time up. */
  Presence(Candidate self) {
    this.self = self;
    this.patienceEndNs =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2L * self.settings().sessionTimeoutMs());
  }

  /** From now on the broker is to be seen, in this session and all later ones. */
  CompletionStage<Void> announce(BrokerRegistration registration) {
    text =
        LiveBroker.text(
            registration,
            self.mark(),
            Integer.getInteger("com.sun.management.jmxremote.port", -1),
            System.currentTimeMillis());
    return shown;
  }

  /** Makes the znode where it is missing, and deletes that of an earlier session. */
  void keep(Znodes znodes, Map<Integer, LiveBroker> live) {
    String path = LiveBroker.path(self.id());
    LiveBroker present = live.get(self.id());
    if (present == null) {
      if (text != null) {
        znodes.write(List.of(new Change.Create(path, text, true)));
        shown.complete(null);
      }
    } else if (present.znode().owner() == znodes.sessionId()) {
      shown.complete(null);
    } else if (present.hasMark(self.mark())) {
      znodes.write(List.of(new Change.Delete(path, present.znode().version())));
    }
  }

  /**
   * Whether this broker may take part. Once it does, it only warns of those who should not be
   * there.
   *
   * @throws MetadataStoreException if they are still there when a dead broker would have gone
   */
  boolean admits(Map<Integer, LiveBroker> live) {
    String obstacle =
        live.values().stream().flatMap(it -> obstacle(it).stream()).findFirst().orElse("");
    isAdmitted |= obstacle.isEmpty();
    if (!isAdmitted && System.nanoTime() - patienceEndNs > 0) {
      throw new MetadataStoreException(obstacle);
    }
    if (!obstacle.isEmpty() && !obstacle.equals(lastObstacle)) {
      log.warn("{}", obstacle);
    }
    lastObstacle = obstacle;
    return isAdmitted;
  }

  private Optional<String> obstacle(LiveBroker other) {
    String where = other.bootstrapServer().orElse("an unknown address");
    if (other.isKafka()) {
      return Optional.of(
          "Broker %d at %s is an Apache Kafka, and the two can't share a cluster with ZooKeeper: stop all of Kafka's brokers"
              .formatted(other.id(), where));
    }
    return other.id() == self.id() && !other.hasMark(self.mark())
        ? Optional.of(
            "The broker at %s has the id %d too: give each its own broker.id"
                .formatted(where, other.id()))
        : Optional.empty();
  }
}
