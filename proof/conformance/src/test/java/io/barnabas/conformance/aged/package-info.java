/** Logs as time leaves them, read by Kafka clients in five languages. */
@NullMarked
package io.barnabas.conformance.aged;

import org.jspecify.annotations.NullMarked;
