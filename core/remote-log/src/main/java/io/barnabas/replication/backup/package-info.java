/** Restore points, and the logs that are restored from them. */
@Internal
@NullMarked
package io.barnabas.replication.backup;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
