/** Restore points, and the logs that are restored from them. */
@NullMarked
package io.barnabas.remotelog.backup;

import org.jspecify.annotations.NullMarked;
