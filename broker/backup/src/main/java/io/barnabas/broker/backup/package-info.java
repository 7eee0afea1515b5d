/** The backup of the metadata, deleted topics in the bucket, and restores. */
@Internal
@NullMarked
package io.barnabas.broker.backup;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
