package io.barnabas.metadata.image;

import java.util.Set;

/** Kafka's internal topics, in which the group, transaction and share coordinators keep state. */
public final class CoordinatorTopics {
  public static final String OFFSETS = "__consumer_offsets";
  public static final String TRANSACTIONS = "__transaction_state";
  public static final String SHARE_STATE = "__share_group_state";

  private static final Set<String> NAMES = Set.of(OFFSETS, TRANSACTIONS, SHARE_STATE);

  private CoordinatorTopics() {}

  public static boolean contains(String name) {
    return NAMES.contains(name);
  }
}
