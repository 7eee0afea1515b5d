package io.barnabas.broker.cluster;

import io.barnabas.metadata.image.CoordinatorTopics;

/** The coordinators' topics, which clients may neither make nor cut. */
public final class InternalTopics {
  /** The log of the coordinators of groups. */
  public static final String OFFSETS = CoordinatorTopics.OFFSETS;

  /** The log of the coordinators of transactions. */
  public static final String TRANSACTIONS = CoordinatorTopics.TRANSACTIONS;

  /** The log of the share coordinators. */
  public static final String SHARE_STATE = CoordinatorTopics.SHARE_STATE;

  private InternalTopics() {}

  public static boolean contains(String name) {
    return CoordinatorTopics.contains(name);
  }
}
