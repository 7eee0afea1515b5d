package io.barnabas.broker.share;

import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.share.session.ShareSessions;
import io.barnabas.coordinator.share.session.ShareSessions.Member;
import io.barnabas.coordinator.share.session.ShareSessions.Partition;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.StateMemory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Gives access to this broker's share sessions. A session's shard is chosen by hashing the group
 * and member ids, regardless of the connection. May be used from any shard; stages complete on the
 * calling shard.
 */
public final class HostedSessions {
  private final List<Shard> shards;
  private final List<ShareSessions> sessions;
  private final SharePartitions partitions;

  HostedSessions(
      List<Shard> shards, SharePartitions partitions, int maxSessions, StateMemory.Account memory) {
    AtomicInteger freeSlots = new AtomicInteger(maxSessions);
    this.shards = shards;
    this.sessions = shards.stream().map(_ -> new ShareSessions(freeSlots, memory)).toList();
    this.partitions = partitions;
  }

  ShareSessions on(Shard shard) {
    return sessions.get(shard.index());
  }

  /** See {@link ShareSessions#fetch}. */
  public CompletionStage<ShareSessions.Fetched> fetch(
      Call<?> call, Member member, int epoch, List<Partition> named, List<Partition> forgotten) {
    long connectionId = call.connection().id();
    return ask(call, member, own -> own.fetch(member, epoch, connectionId, named, forgotten));
  }

  /**
   * Updates the session for a request that only acknowledges.
   *
   * @return an action to run after the acknowledgements, which releases the locks if the session
   *     was closed
   */
  public CompletionStage<Runnable> acknowledge(Call<?> call, Member member, int epoch) {
    long connectionId = call.connection().id();
    if (epoch == ShareSessions.CLOSING_EPOCH) {
      partitions.closeWaits(call.shard(), connectionId);
    }
    return ask(
        call,
        member,
        own -> {
          if (epoch != ShareSessions.CLOSING_EPOCH) {
            own.acknowledge(member, epoch, connectionId);
            return () -> {};
          }
          List<Partition> fetched = own.close(member);
          return () -> partitions.release(member, fetched);
        });
  }

  private <T> CompletionStage<T> ask(
      Call<?> call, Member member, Function<ShareSessions, T> question) {
    int hash = 31 * member.groupId().hashCode() + member.memberId().hashCode();
    Shard owner = shards.get(Math.floorMod(hash, shards.size()));
    CompletionStage<T> answer =
        Stages.ask(
            call.shard(),
            owner,
            () -> CompletableFuture.completedStage(on(owner)).thenApply(question));
    long connectionId = call.connection().id();
    call.onDisconnect(this, () -> disconnect(connectionId));
    return answer;
  }

  private void disconnect(long connectionId) {
    shards.forEach(
        shard ->
            shard.execute(() -> on(shard).disconnect(connectionId).forEach(partitions::release)));
  }
}
