/** The backup of the metadata, deleted topics in the bucket, and restores. */
@NullMarked
package io.barnabas.backup;

import org.jspecify.annotations.NullMarked;
