/** Restore points, and the logs that a restore makes of them. */
@Internal
@NullMarked
package io.barnabas.replication.backup;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
