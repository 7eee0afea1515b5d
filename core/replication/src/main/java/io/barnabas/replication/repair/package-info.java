/**
 * Has a replica step back that can't serve or can't prove its log, and repairs it from its peers.
 */
@NullMarked
package io.barnabas.replication.repair;

import org.jspecify.annotations.NullMarked;
