package io.barnabas.replication.repair;

/**
 * What is wrong with a replica.
 *
 * @param isDamage whether it is the log's content, and not the disk's state
 * @param cause for the operator
 */
public record ReplicaFault(Standing standing, boolean isDamage, String cause) {}
