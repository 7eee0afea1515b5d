/** Reads, prints and compares Protobuf files. */
@NullMarked
package io.barnabas.schema.protobuf;

import org.jspecify.annotations.NullMarked;
