/** What the Raft library keeps on the disk, in Kafka's files: the log, snapshots, the election. */
@NullMarked
package io.barnabas.quorum.log;

import org.jspecify.annotations.NullMarked;
