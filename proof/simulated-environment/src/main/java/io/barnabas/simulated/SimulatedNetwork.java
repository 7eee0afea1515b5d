package io.barnabas.simulated;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Connects clients to the listeners of processes, by port; all have one address. A machine is known
 * by its volume.
 */
public final class SimulatedNetwork {
  private static final int FIRST_FREE_PORT = 40_000;
  private static final int FREE_PORTS = 25_000;

  private final SimulatedWorld world;
  private final Map<Integer, SimulatedListener> listeners = new HashMap<>();
  private final Map<Integer, SimulatedVolume> machines = new HashMap<>();
  private final Map<Way, SimulatedLink> links = new HashMap<>();
  private final Set<SimulatedVolume> withoutLookUps = new HashSet<>();
  private final Set<Way> lookedUp = new HashSet<>();
  private int portsGiven;
  private long connections;
  private Consumer<ByteBuffer> observer = _ -> {};

  SimulatedNetwork(SimulatedWorld world) {
    this.world = world;
  }

  /**
   * Connects to a port. The client may send at once; where nobody listens, or the connection
   * breaks, it is told {@link ClientHandler#onClosed}.
   */
  public SimulatedClient connect(int port, ClientHandler handler) {
    return connect(
        port, new SimulatedClient(world, handler, new SimulatedLink(), new SimulatedLink()));
  }

  /** Connects a process on one machine to a port. */
  SimulatedClient connect(SimulatedVolume from, int port, ClientHandler handler) {
    SimulatedVolume to = machines.getOrDefault(port, from);
    return connect(port, new SimulatedClient(world, handler, link(from, to), link(to, from)));
  }

  private SimulatedClient connect(int port, SimulatedClient client) {
    InetSocketAddress from = address(freePort());
    client.toServer("connect", () -> client.reach(listeners.get(port), from));
    return client;
  }

  /** The way from one machine to another, for all connections that processes open between them. */
  public SimulatedLink link(SimulatedVolume from, SimulatedVolume to) {
    return links.computeIfAbsent(new Way(from, to), ignored -> new SimulatedLink());
  }

  /**
   * Makes a machine's DNS fail or work. Like the real transport, it remembers earlier addresses.
   */
  public void failLookUps(SimulatedVolume machine, boolean fail) {
    if (fail) {
      withoutLookUps.add(machine);
    } else {
      withoutLookUps.remove(machine);
    }
  }

  /** What a machine knows of the address of another. */
  enum LookUp {
    CURRENT,
    REMEMBERED,
    FAILED
  }

  LookUp lookUp(SimulatedVolume from, int port) {
    Way way = new Way(from, machines.getOrDefault(port, from));
    if (withoutLookUps.contains(from)) {
      return lookedUp.contains(way) ? LookUp.REMEMBERED : LookUp.FAILED;
    }
    lookedUp.add(way);
    return LookUp.CURRENT;
  }

  /** How many connections have been accepted since the start. */
  public long acceptedConnections() {
    return connections;
  }

  private record Way(SimulatedVolume from, SimulatedVolume to) {}

  /** Lends each request frame to the observer as it reaches a server, without its length. */
  public void observeRequests(Consumer<ByteBuffer> newObserver) {
    observer = newObserver;
  }

  void onRequest(byte[] frame) {
    observer.accept(ByteBuffer.wrap(frame));
  }

  long nextConnectionId() {
    return connections++;
  }

  /** A free port for those who ask for port 0. */
  int freePort() {
    return FIRST_FREE_PORT + portsGiven++ % FREE_PORTS;
  }

  boolean isTaken(int port) {
    return listeners.containsKey(port);
  }

  void open(int port, SimulatedListener listener) {
    listeners.put(port, listener);
    machines.put(port, listener.process().volume());
  }

  void close(int port, SimulatedListener listener) {
    listeners.remove(port, listener);
  }

  /** Where a port is. */
  public static InetSocketAddress address(int port) {
    try {
      InetAddress localhost = InetAddress.getByAddress("localhost", new byte[] {127, 0, 0, 1});
      return new InetSocketAddress(localhost, port);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("Four bytes are an address", e);
    }
  }

  /** What a client hears of its connection. */
  public interface ClientHandler {
    /** A frame without its length. */
    void onFrame(ByteBuffer frame);

    /** The connection is gone, or could not be made; once, and not after the client's own close. */
    void onClosed();
  }
}
