package io.barnabas.metadata.election;

/**
 * What becomes of a living replica in trouble, sooner than in Kafka (decision 66). Only a minority
 * is ever at fault: trouble that many share is sat out.
 */
public enum EarlyVerdict {
  STAY,

  /** The leader stays for now, and hands over if its trouble lasts. */
  WAIT,

  /** The replicas in trouble leave the ISR. */
  LEAVE,

  /** The leader leaves the ISR, once its successors hold all that it has acknowledged. */
  HAND_OVER;

  /**
   * Judges a replica whose disk has stalled or is slow.
   *
   * @param remainder how much of the ISR the trouble is worth
   * @param hasLasted whether the trouble has lasted long enough to be worth a leader change
   * @param peers the other members of the ISR
   * @param healthy those of them whose disks are known to be far faster
   * @param canSpare whether the healthy ones make up the remainder
   */
  public static EarlyVerdict onDisk(
      Remainder remainder,
      boolean hasLasted,
      boolean isLeader,
      int peers,
      int healthy,
      boolean canSpare) {
    if (canSpare && remainder == Remainder.ONE) {
      return LEAVE; // the disk counts as failed
    }
    if (!canSpare || 2 * healthy <= peers) {
      return STAY;
    }
    if (!isLeader) {
      return LEAVE;
    }
    return hasLasted ? HAND_OVER : WAIT;
  }

  /**
   * Judges a partition whose leader some followers can't reach.
   *
   * @param cut those followers. One that has left the ISR is still a witness against the leader.
   * @param cutInSync those of them that are in the ISR
   */
  static EarlyVerdict onCut(int replicas, int inSync, int cut, int cutInSync, int minInSync) {
    if (cutInSync == 0) {
      return STAY;
    }
    if (cutInSync == inSync - 1 && 2 * cut > replicas) {
      return HAND_OVER;
    }
    return 2 * cutInSync < inSync && inSync - cutInSync >= minInSync ? LEAVE : STAY;
  }
}
