package io.barnabas.simulated;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.simulated.SimulatedNetwork.ClientHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A process's end of a connection that it opened. A frame's bytes are spoiled once it is given
 * back, so that code which still uses lent memory is found out.
 */
final class SimulatedOutboundConnection implements OutboundConnection, ClientHandler {
  private static final byte SPOILED = (byte) 0xdb;
  private static final int NO_PORT = 0;

  private final SimulatedShard shard;
  private final InetSocketAddress address;
  private final AnswerHandler handler;
  private final SimulatedClient client;
  private final SimulatedNetwork.LookUp lookUp;
  private boolean closed;

  SimulatedOutboundConnection(
      SimulatedProcess process,
      SimulatedShard shard,
      InetSocketAddress address,
      AnswerHandler handler) {
    this.shard = shard;
    this.address = address;
    this.handler = handler;
    SimulatedNetwork network = process.world().network();
    lookUp = network.lookUp(process.volume(), address.getPort());
    client =
        network.connect(
            process.volume(),
            lookUp == SimulatedNetwork.LookUp.FAILED ? NO_PORT : address.getPort(),
            this);
  }

  @Override
  public boolean isEstablished() {
    return client.isAccepted();
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void send(Outbound frame) {
    checkShard();
    if (!closed) {
      client.send(ByteBuffer.wrap(bytes(frame)));
    }
  }

  private static byte[] bytes(Outbound frame) {
    try {
      return OutboundBytes.take(frame);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    checkShard();
    leave();
  }

  private void checkShard() {
    if (!shard.isCurrent()) {
      throw new IllegalStateException("A connection must be used on its shard");
    }
  }

  /** The process closes it, or has ended. */
  void leave() {
    if (!closed) {
      closed = true;
      client.close();
    }
  }

  @Override
  public void onFrame(ByteBuffer frame) {
    shard.execute(
        () -> {
          if (!closed) {
            handler.onAnswer(new LentFrame(frame, () -> spoil(frame)));
          }
        });
  }

  private static void spoil(ByteBuffer frame) {
    Arrays.fill(frame.array(), frame.arrayOffset(), frame.capacity(), SPOILED);
  }

  @Override
  public void onClosed() {
    shard.execute(
        () -> {
          if (!closed) {
            closed = true;
            handler.onClosed(
                switch (lookUp) {
                  case CURRENT -> new ConnectException("No connection to " + address);
                  case REMEMBERED ->
                      new IOException("No connection to " + address + ", and DNS has failed");
                  case FAILED -> new UnknownHostException(address.getHostString());
                });
          }
        });
  }
}
