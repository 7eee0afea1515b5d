/**
 * One partition's log, assembled from the other packages.
 *
 * <p>An append passes {@code LogAppender}, which checks and numbers it, {@code WriteQueue}, which
 * gathers and orders, and {@code LogWriter}, which decides when it counts as written. A read is
 * answered by {@code RecentBatches} or asks the files with a {@code SegmentLookup}. {@code
 * LogLoader} opens and recovers.
 */
@NullMarked
package io.barnabas.log.partition;

import org.jspecify.annotations.NullMarked;
