/** Reads and compares Avro schemas. */
@NullMarked
package io.barnabas.schema.avro;

import org.jspecify.annotations.NullMarked;
