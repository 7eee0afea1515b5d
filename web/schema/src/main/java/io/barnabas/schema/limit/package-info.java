/** Bounds on the size of a schema, and on the time, stack and memory that work on it may take. */
@NullMarked
package io.barnabas.schema.limit;

import org.jspecify.annotations.NullMarked;
