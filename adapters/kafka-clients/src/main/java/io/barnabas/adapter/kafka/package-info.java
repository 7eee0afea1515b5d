/**
 * Puts our producer and consumer behind Kafka's own interfaces, for frameworks that expect those.
 */
@NullMarked
package io.barnabas.adapter.kafka;

import org.jspecify.annotations.NullMarked;
