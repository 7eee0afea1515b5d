/** Reads messages that only a schema explains: Avro and Protobuf. */
@NullMarked
package io.barnabas.schema.value;

import org.jspecify.annotations.NullMarked;
