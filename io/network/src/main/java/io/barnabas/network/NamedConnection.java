package io.barnabas.network;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a host name. It tries the name's addresses a moment apart, and keeps the first
 * that accepts (RFC 8305). Confined to one shard.
 */
final class NamedConnection implements OutboundConnection {
  private static final long STEP_MS = 250;

  /** How long the others may take after the first address has failed, and the last was tried. */
  private static final int LAST_STEPS = 4;

  private final NettyShard shard;
  private final InetSocketAddress name;
  private final HostAddresses hosts;
  private final AnswerHandler handler;
  private final Function<AnswerHandler, NettyOutboundConnection> newConnection;
  private final Tasks tasks;
  private final Queue<InetAddress> untried = new ArrayDeque<>();
  private final List<Attempt> attempts = new ArrayList<>(1);
  private final List<Outbound> early = new ArrayList<>(1);
  private @Nullable NettyOutboundConnection established;
  private boolean areAddressesCurrent;
  private int stepsLeft = LAST_STEPS;

  /** That of the first address, which is the one that worked last. */
  private @Nullable IOException failure;

  NamedConnection(
      NettyShard shard,
      InetSocketAddress name,
      HostAddresses hosts,
      AnswerHandler handler,
      Function<AnswerHandler, NettyOutboundConnection> newConnection) {
    this.shard = shard;
    this.name = name;
    this.hosts = hosts;
    this.handler = handler;
    this.newConnection = newConnection;
    tasks = new Tasks(shard);
  }

  private final class Attempt implements AnswerHandler {
    final InetAddress address;
    final boolean isFirst;
    final NettyOutboundConnection connection = newConnection.apply(this);

    Attempt(InetAddress address, boolean isFirst) {
      this.address = address;
      this.isFirst = isFirst;
    }

    @Override
    public void onAnswer(LentFrame frame) {
      handler.onAnswer(frame);
    }

    @Override
    public void onClosed(IOException reason) {
      if (connection.equals(established)) {
        handler.onClosed(reason);
      } else {
        onFailed(this, reason);
      }
    }
  }

  /** The look-up blocks, so it has a thread of its own. */
  void open() {
    Thread.ofVirtual()
        .name("connection to " + name.getHostString())
        .start(() -> Defects.guard(this::lookUp));
  }

  private void lookUp() {
    try {
      HostAddresses.Found found = hosts.resolve(name.getHostString());
      whileOpening(
          () -> {
            areAddressesCurrent = found.isCurrent();
            untried.addAll(found.addresses());
            tryNext(true);
            tasks.every("connection attempt", STEP_MS, this::step);
          });
    } catch (UnknownHostException | InterruptedException e) {
      whileOpening(() -> end(e instanceof IOException unknown ? unknown : new IOException(e)));
    }
  }

  /** From any thread. */
  private void whileOpening(Runnable action) {
    if (!shard.loop().isShuttingDown()) {
      shard.execute(
          () -> {
            if (!tasks.isClosed()) {
              action.run();
            }
          });
    }
  }

  private void tryNext(boolean isFirst) {
    Attempt next = new Attempt(untried.remove(), isFirst);
    attempts.add(next);
    next.connection.open(new InetSocketAddress(next.address, name.getPort()), () -> keep(next));
  }

  private void step() {
    if (!untried.isEmpty()) {
      tryNext(false);
    } else if (failure != null && --stepsLeft == 0) {
      end(failure);
    } else {
      Stages.onSuccess(
          hosts.current(name.getHostString()), all -> whileOpening(() -> endIfMoved(all)));
    }
  }

  /** An address that a host has left often drops packets, so the timeout is not waited for. */
  private void endIfMoved(List<InetAddress> current) {
    if (attempts.stream().noneMatch(it -> current.contains(it.address))) {
      end(
          new UnknownHostException(
              name.getHostString()
                  + " no longer resolves to "
                  + attempts.getFirst().address.getHostAddress()));
    }
  }

  private void onFailed(Attempt attempt, IOException reason) {
    attempts.remove(attempt);
    if (attempt.isFirst) {
      // A refusal proves a process dead only at its current address.
      failure =
          areAddressesCurrent
              ? reason
              : new IOException(reason.getMessage() + ", and DNS has failed");
    }
    if (!untried.isEmpty()) {
      tryNext(false);
    } else if (attempts.isEmpty()) {
      end(Objects.requireNonNull(failure));
    }
  }

  private void keep(Attempt winner) {
    established = winner.connection;
    attempts.remove(winner);
    hosts.prefer(name.getHostString(), winner.address);
    early.forEach(winner.connection::send);
    early.clear();
    stopTrying();
  }

  private void stopTrying() {
    tasks.close();
    attempts.forEach(it -> it.connection.close());
    attempts.clear();
    early.forEach(FrameWriter::discard);
    early.clear();
  }

  private void end(IOException reason) {
    stopTrying();
    handler.onClosed(reason);
  }

  @Override
  public void send(Outbound frame) {
    if (established != null) {
      established.send(frame);
    } else if (tasks.isClosed()) {
      FrameWriter.discard(frame);
    } else {
      early.add(frame);
    }
  }

  @Override
  public void close() {
    stopTrying();
    if (established != null) {
      established.close();
    }
  }

  @Override
  public long reads() {
    return established == null ? 0 : established.reads();
  }

  @Override
  public boolean isEstablished() {
    return established != null;
  }
}
