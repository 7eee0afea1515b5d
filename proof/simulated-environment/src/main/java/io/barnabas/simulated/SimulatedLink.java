package io.barnabas.simulated;

import java.util.ArrayList;
import java.util.List;

/**
 * The way from one machine to another, as the wire under TCP: what is sent while it is cut arrives
 * when it is whole again, in order, unless the connection has ended meanwhile. The way back is a
 * link of its own. Connections are independent of each other, so what goes over one may overtake
 * what goes over another.
 */
public final class SimulatedLink {
  private final List<Runnable> held = new ArrayList<>();
  private boolean isCut;
  private boolean rejects;
  private long slowedByNs;
  private long handshakeNs;
  private int forgettings;

  /** Nothing arrives any more, also not what is under way. */
  public void cut() {
    isCut = true;
  }

  /** A firewall responds to each packet with a reset, so new connections are refused. */
  public void reject() {
    rejects = true;
  }

  boolean rejects() {
    return rejects;
  }

  /** Everything arrives again, and as fast as usual. */
  public void heal() {
    isCut = false;
    rejects = false;
    slowedByNs = 0;
    handshakeNs = 0;
    List<Runnable> arrivals = List.copyOf(held);
    held.clear();
    arrivals.forEach(Runnable::run);
  }

  /**
   * Nothing arrives any more over the connections that are open now, as when a firewall has lost
   * its state. New connections work.
   */
  public void forgetConnections() {
    forgettings++;
  }

  int forgettings() {
    return forgettings;
  }

  /** Whatever is sent from now on takes so much longer. */
  public void slowBy(long durationNs) {
    slowedByNs = durationNs;
  }

  long slowedByNs() {
    return slowedByNs;
  }

  /** Delays the first request of each new connection, as a TLS handshake with a busy peer does. */
  public void slowHandshakesBy(long durationNs) {
    handshakeNs = durationNs;
  }

  long handshakeNs() {
    return handshakeNs;
  }

  /** Something has come to the end of the way. */
  void arrive(Runnable arrival) {
    if (isCut) {
      held.add(arrival);
    } else {
      arrival.run();
    }
  }
}
