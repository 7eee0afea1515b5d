package io.barnabas.zookeeper;

import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.Message;
import io.barnabas.zookeeper.feed.Leader;
import io.barnabas.zookeeper.layout.EpochOffsets;
import io.barnabas.zookeeper.layout.LiveBroker;
import io.barnabas.zookeeper.session.ZnodeException;
import io.barnabas.zookeeper.session.Znodes;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in a cluster for one broker: keeps a session, stands for election, and holds the
 * {@link Term} when it has won. Whatever happens, {@link #review} looks at ZooKeeper anew and does
 * what is due. Blocking; to be used on one thread.
 */
final class Participant {
  private static final Logger log = LoggerFactory.getLogger(Participant.class);

  private final Candidate self;
  private final Supplier<Znodes> sessions;
  private final Presence presence;
  private final Sink sink;
  private @Nullable Znodes session;
  private @Nullable Term term;
  private @Nullable Leader followed;
  private @Nullable Leader dead;
  private int highestEpoch;

  /** Hears what this broker is to do, in order. */
  interface Sink {
    /** It leads from this image on. */
    void onElected(ClusterImage image);

    /** Records were written under its lead. */
    void onWritten(long baseOffset, List<Message> records);

    /** It does not lead; another broker may. */
    void onFollowing(Optional<Leader> leader);
  }

  /**
   * @param sessions begins a new one at each call
   */
  Participant(Candidate self, Supplier<Znodes> sessions, Presence presence, Sink sink) {
    this.self = self;
    this.sessions = sessions;
    this.presence = presence;
    this.sink = sink;
  }

  /**
   * Does what is due. A failure ends this broker's lead, for it may have missed a change.
   *
   * @param changed the paths of the watches that have fired
   * @return false where it is to be called again soon, even if no watch fires
   */
  boolean review(Collection<String> changed) {
    try {
      Znodes znodes = session();
      Map<Integer, LiveBroker> live = LiveBroker.all(znodes);
      if (!presence.admits(live)) {
        return false;
      }
      presence.keep(znodes, live);
      actOn(Election.read(znodes), changed);
      return true;
    } catch (RuntimeException e) {
      resign();
      throw e;
    }
  }

  /**
   * An ensemble that has lost its data would show an empty cluster, and brokers would delete
   * theirs.
   */
  private Znodes session() {
    if (session == null || !session.isAlive()) {
      close();
      session = sessions.get();
    }
    Znodes znodes = session;
    if (term == null) {
      znodes.catchUp();
      if (!Admission.clusterId(znodes).equals(Optional.of(self.clusterId()))) {
        throw new MetadataStoreException(
            "ZooKeeper at %s no longer has cluster %s: restore its data"
                .formatted(self.settings(), self.clusterId()));
      }
      MetadataMove.requireNone(znodes);
      znodes.ensure("/brokers/ids", "");
    }
    return znodes;
  }

  private void actOn(Election election, Collection<String> changed) {
    boolean isOwn = election.isHeldBy(election.znodes().sessionId());
    if (term != null && isOwn && term.epoch() == election.epoch()) {
      adopt(term, changed);
      return;
    }
    resign();
    highestEpoch = Math.max(highestEpoch, election.epoch());
    if (isOwn || election.seat().isEmpty()) {
      lead(election.win(self.id(), self.mark(), highestEpoch));
    } else if (election.hasMark(self.mark())
        || (dead != null && dead.epoch() == election.epoch())) {
      election.depose();
    } else {
      follow(election);
    }
  }

  private void adopt(Term current, Collection<String> changed) {
    try {
      current.onChanged(changed);
    } catch (ZnodeException e) {
      throw e;
    } catch (MetadataStoreException e) {
      log.error("What tools write into ZooKeeper has no effect for now. {}", e.getMessage());
    }
    tell(current);
  }

  private void lead(Election won) {
    long startNs = System.nanoTime();
    highestEpoch = won.epoch();
    Term begun = Term.begin(self.config(), self.clusterId(), won);
    // A predecessor that was silent for a whole session is not given a second one.
    if (followed != null && won.znodes().read(LiveBroker.path(followed.id())).isEmpty()) {
      begun.fence(followed.id());
      begun.takeWritten();
    }
    followed = null;
    term = begun;
    log.info(
        "This broker is the active controller in epoch {}; it has read {} topics from ZooKeeper in {} ms",
        won.epoch(),
        begun.image().topics().size(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
    sink.onElected(begun.image());
  }

  /** A controller that is just starting has no address yet. */
  private void follow(Election election) {
    Optional<Leader> leader =
        LiveBroker.all(election.znodes()).values().stream()
            .filter(it -> election.isHeldBy(it.znode().owner()) && !it.isKafka())
            .findFirst()
            .map(it -> new Leader(it.id(), election.epoch(), addressOf(it)));
    followed = leader.orElse(followed);
    sink.onFollowing(leader);
  }

  private InetSocketAddress addressOf(LiveBroker broker) {
    String listener = self.config().interBrokerListener();
    return broker
        .address(listener)
        .orElseThrow(
            () ->
                new MetadataStoreException(
                    "Broker %d has no listener %s: name one that all brokers have in inter.broker.listener.name"
                        .formatted(broker.id(), listener)));
  }

  /** Notes that a leader's process has ended; the next review frees its seat. */
  void onDead(Leader leader) {
    dead = leader;
  }

  /**
   * Writes what the controller has decided.
   *
   * @param decidedAt the offset of the image that it was decided on
   * @throws NotLeaderException where it has to be decided again, here or by the next controller
   */
  void append(long decidedAt, List<Message> records) {
    Term current = term;
    if (current == null || current.image().offset() != decidedAt) {
      throw new NotLeaderException(EpochOffsets.epochOf(decidedAt), highestEpoch);
    }
    try {
      current.commit(records);
      tell(current);
    } catch (ZnodeException e) {
      log.warn("{}", e.getMessage());
      resign();
      throw new NotLeaderException(current.epoch(), highestEpoch);
    }
  }

  private void tell(Term current) {
    List<Message> records = current.takeWritten();
    if (!records.isEmpty()) {
      sink.onWritten(current.image().offset() - records.size() + 1, records);
    }
  }

  private void resign() {
    if (term != null) {
      log.info("This broker is no longer the controller of epoch {}", term.epoch());
      term = null;
      sink.onFollowing(Optional.empty());
    }
  }

  /** Ends the session, and with it this broker's znodes. */
  void close() {
    resign();
    if (session != null) {
      session.close();
    }
  }
}
