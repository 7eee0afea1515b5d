/** Avro, Protobuf and JSON schemas: parsed, normalized and compared. Nothing here does I/O. */
@NullMarked
package io.barnabas.schema;

import org.jspecify.annotations.NullMarked;
