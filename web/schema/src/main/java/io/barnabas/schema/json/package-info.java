/** Reads and compares JSON schemas, and validates data. */
@NullMarked
package io.barnabas.schema.json;

import org.jspecify.annotations.NullMarked;
