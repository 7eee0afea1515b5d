/** Foresees when a disk will be full, and keeps a node within its size limit. */
@NullMarked
package io.barnabas.broker.space;

import org.jspecify.annotations.NullMarked;
