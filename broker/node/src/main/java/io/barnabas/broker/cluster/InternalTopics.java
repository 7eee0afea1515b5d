package io.barnabas.broker.cluster;

import java.util.Set;

/** The coordinators' topics, which clients may neither make nor cut. */
public final class InternalTopics {
  /** The log of the coordinators of groups. */
  public static final String OFFSETS = "__consumer_offsets";

  /** The log of the coordinators of transactions. */
  public static final String TRANSACTIONS = "__transaction_state";

  /** The log of the share coordinators. */
  public static final String SHARE_STATE = "__share_group_state";

  private static final Set<String> NAMES = Set.of(OFFSETS, TRANSACTIONS, SHARE_STATE);

  private InternalTopics() {}

  public static boolean contains(String name) {
    return NAMES.contains(name);
  }
}
