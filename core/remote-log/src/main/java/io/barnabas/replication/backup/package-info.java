/** Restore points, and the logs that are restored from them. */
@NullMarked
package io.barnabas.replication.backup;

import org.jspecify.annotations.NullMarked;
