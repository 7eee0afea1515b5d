/** Share groups with the official {@code KafkaShareConsumer}. */
@NullMarked
package io.barnabas.conformance.share;

import org.jspecify.annotations.NullMarked;
