package io.barnabas.replication;

import static io.barnabas.replication.ScriptedCluster.SELF;
import static io.barnabas.replication.ScriptedCluster.terms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Connection;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeadershipProofTest {
  private static final int EPOCH = 5;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Connection second = connection();
  private final Connection third = connection();

  private static Connection connection() {
    return (Connection)
        Proxy.newProxyInstance(
            Connection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (_, _, _) -> null);
  }

  private PartitionLeader lead(int minInSync, Integer... isr) {
    return lead(minInSync, new Assignment(SELF, EPOCH, 1, List.of(1, 2, 3), List.of(isr)));
  }

  private PartitionLeader lead(int minInSync, Assignment assignment) {
    return Objects.requireNonNull(cluster.open(terms(assignment, minInSync)).leader());
  }

  private static CompletableFuture<Void> read(PartitionLeader leader) {
    return leader.confirmLeadership().toCompletableFuture();
  }

  private static void fetch(PartitionLeader leader, int follower, FetchOrigin origin, int epoch) {
    var _ =
        leader.read(
            ScriptedCluster.from(0, epoch, -1),
            Reading.AS_STORED,
            Reader.follower(follower, 100L * follower),
            origin);
  }

  private static void fetch(PartitionLeader leader, int follower, Connection connection) {
    fetch(leader, follower, new FetchOrigin(connection), EPOCH);
  }

  @Test
  void everyFollowerInSyncHasToFetchAgainAfterAResponse() {
    PartitionLeader leader = lead(1, 1, 2, 3);
    CompletableFuture<Void> read = read(leader);
    fetch(leader, 2, second);
    fetch(leader, 2, second);
    fetch(leader, 3, third);
    assertThat(read).isNotDone();

    CompletableFuture<Void> later = read(leader);
    fetch(leader, 3, third);

    assertThat(read).isCompleted();
    assertThat(later).isNotDone();
    assertThat(cluster.proposals).isEmpty();
  }

  /** A follower that times out connects again, so a paused leader finds several of its fetches. */
  @Test
  void fetchesThatWaitedInSocketsProveNothing() {
    PartitionLeader leader = lead(1, 1, 2);
    CompletableFuture<Void> read = read(leader);
    FetchOrigin readTwice = new FetchOrigin(second);

    fetch(leader, 2, connection());
    fetch(leader, 2, readTwice, EPOCH);
    fetch(leader, 2, readTwice, EPOCH);
    fetch(leader, 2, new FetchOrigin(second), EPOCH + 1);

    assertThat(read).isNotDone();
  }

  @Test
  void aFollowerThatIsProposedForTheSetCountsToo() {
    PartitionLeader leader = lead(1, 1);
    assertThat(read(leader)).isCompleted();

    fetch(leader, 2, second);

    assertThat(cluster.lastProposed()).containsExactly(1, 2);
    assertThat(read(leader)).isNotDone();
  }

  @Test
  void theControllerProvesOnlyTheReadsThatCameBeforeItWasAsked() {
    cluster.inService.removeAll(List.of(2, 3));
    PartitionLeader leader = lead(2, 1);
    CompletableFuture<Void> read = read(leader);
    CompletableFuture<Void> later = read(leader);
    assertThat(cluster.proposals).hasSize(1);

    cluster.grant();
    assertThat(read).isCompleted();
    assertThat(later).isNotDone();

    cluster.grant();
    assertThat(later).isCompleted();
  }

  @Test
  void aReadWithoutProofIsRefused() {
    CompletableFuture<Void> read = read(lead(1, 1, 2, 3));

    cluster.passMs(6_000);

    assertThat(read).isDone();
    assertThatThrownBy(read::join)
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class,
            refusal -> assertThat(refusal.error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER));
  }

  /** Broker 2 may have led, added another broker to the ISR, and handed over to it. */
  @Test
  void aStoppedFollowerIsProofOnlyIfNoOtherBrokerLeads() {
    cluster.isOutOfTouch = () -> true;
    cluster.down.add(2);
    cluster.mayOthersLead = true;
    PartitionLeader leader = lead(1, 1, 2);
    CompletableFuture<Void> read = read(leader);
    cluster.passMs(1_000);
    assertThat(read).isNotDone();

    cluster.mayOthersLead = false;
    CompletableFuture<Void> later = read(leader);
    cluster.passMs(1_000);
    assertThat(List.of(read, later)).allSatisfy(it -> assertThat(it).isCompleted());
  }
}
