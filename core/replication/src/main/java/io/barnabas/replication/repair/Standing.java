package io.barnabas.replication.repair;

/** What a replica asks the controller to take it for. */
public enum Standing {
  ONLINE,
  /** Its log is complete, but its disk takes no writes. It leaves the ISR and stays eligible. */
  SUSPENDED,
  /** Its log is corrupt or incomplete. It leaves the ISR and is not eligible. */
  LOST
}
