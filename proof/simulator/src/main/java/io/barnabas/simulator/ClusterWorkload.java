package io.barnabas.simulator;

/** Clients that use one feature of a cluster, and check what they see. */
public interface ClusterWorkload {
  void start();

  /** Called when the faults end. The clients stop misbehaving and start to finish their work. */
  void calm();

  /** Waits until the clients have made progress since {@link #calm}, and checks the result. */
  void finish(Patience patience);

  /** Returns the rule that every restore point taken from now on must satisfy. */
  default SavedState.Rule promised() {
    return _ -> {};
  }
}
