/** Reads messages that only a schema explains: Avro and Protobuf. */
@NullMarked
package io.barnabas.console.schema;

import org.jspecify.annotations.NullMarked;
