package io.barnabas.simulated;

import io.barnabas.simulated.SimulatedNetwork.ClientHandler;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The client's end of a connection. */
public final class SimulatedClient {
  private final SimulatedWorld world;
  private final ClientHandler handler;
  private final SimulatedLink linkToServer;
  private final SimulatedLink linkToClient;
  private final OrderedWay toServer = new OrderedWay();
  private final OrderedWay toClient = new OrderedWay();
  private final int forgettingsAtStart;
  private @Nullable SimulatedConnection server;
  private boolean open = true;
  private boolean endIsKnown;
  private long handshakeNs;

  SimulatedClient(
      SimulatedWorld world,
      ClientHandler handler,
      SimulatedLink linkToServer,
      SimulatedLink linkToClient) {
    this.world = world;
    this.handler = handler;
    this.linkToServer = linkToServer;
    this.linkToClient = linkToClient;
    forgettingsAtStart = forgettings();
    handshakeNs = linkToServer.handshakeNs();
  }

  /** Sends a frame, without its length. Lost when the connection breaks before it arrives. */
  public void send(ByteBuffer frame) {
    byte[] bytes = new byte[frame.remaining()];
    frame.duplicate().get(bytes);
    add(linkToServer, toServer, handshakeNs, "request", () -> arrive(bytes));
    handshakeNs = 0;
  }

  private void arrive(byte[] frame) {
    if (open && server != null) {
      world.trace().note(world.nowNs(), "frame in", checksum(frame));
      world.network().onRequest(frame);
      server.receive(frame);
    }
  }

  /** Closes the connection; the server hears of it after what was sent before. */
  public void close() {
    endIsKnown = true;
    toServer("client close", this::leave);
  }

  private void leave() {
    open = false;
    if (server != null) {
      server.leftByClient();
    }
  }

  /**
   * Breaks the connection now: what is under way is lost, and each side hears of it in its time.
   */
  public void cut() {
    open = false;
    if (server != null) {
      server.lost();
    }
    tellClosed();
  }

  /** Has something arrive at the server, after all that was sent before. */
  void toServer(String what, Runnable arrival) {
    add(linkToServer, toServer, 0, what, arrival);
  }

  void reach(@Nullable SimulatedListener listener, InetSocketAddress from) {
    if (listener == null) {
      open = false;
      tellClosed();
    } else if (open) {
      server = listener.accept(this, from);
    }
  }

  boolean isAccepted() {
    return server != null;
  }

  void answered(byte[] frame) {
    world.trace().note(world.nowNs(), "frame out", checksum(frame));
    toClient("answer", () -> handler.onFrame(ByteBuffer.wrap(frame)));
  }

  /** An orderly end: what was answered before still arrives. */
  void closedByServer() {
    open = false;
    tellClosed();
  }

  /** The server's process is gone. */
  void cutByServer() {
    if (open) {
      open = false;
      tellClosed();
    }
  }

  private void tellClosed() {
    toClient(
        "closed",
        () -> {
          endIsKnown = true;
          handler.onClosed();
        });
  }

  private void toClient(String what, Runnable arrival) {
    Runnable unlessEnded =
        () -> {
          if (!endIsKnown) {
            arrival.run();
          }
        };
    add(linkToClient, toClient, 0, what, unlessEnded);
  }

  private void add(
      SimulatedLink link, OrderedWay way, long extraNs, String what, Runnable arrival) {
    long delayNs = world.delays().network(world.randomness()) + link.slowedByNs() + extraNs;
    long arrivalNs = way.arrivalNs(world.nowNs(), delayNs);
    world.add(
        arrivalNs,
        null,
        what,
        () ->
            link.arrive(
                () -> {
                  if (link.rejects()) {
                    reset();
                  } else if (forgettings() == forgettingsAtStart) {
                    arrival.run();
                  }
                }));
  }

  private void reset() {
    if (open && server != null) {
      server.lost();
    }
    open = false;
    if (!endIsKnown) {
      endIsKnown = true;
      handler.onClosed();
    }
  }

  private int forgettings() {
    return linkToServer.forgettings() + linkToClient.forgettings();
  }

  private static long checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return crc.getValue();
  }
}
