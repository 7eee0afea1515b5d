/**
 * Simulates controllers, and brokers that replicate: machines that crash, processes that stand
 * still, disks that are full, links that are cut in one direction or both, partitions that are
 * moved meanwhile, and clients that find the leader again. What was acknowledged or read must stay,
 * and in the end all replicas must be equal.
 */
@NullMarked
package io.barnabas.simulator.cluster;

import org.jspecify.annotations.NullMarked;
