package io.barnabas.replication.repair;

/** The health status that a replica reports to the controller. */
public enum Standing {
  ONLINE,
  /**
   * The log is complete, but the disk is unwritable. The replica leaves the ISR but stays eligible.
   */
  SUSPENDED,
  /** The log is corrupt or incomplete. The replica leaves the ISR and is not eligible. */
  LOST
}
