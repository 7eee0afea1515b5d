/** What features report about a topic, in tagged fields that Kafka skips. */
@NullMarked
package io.barnabas.observability.topics;

import org.jspecify.annotations.NullMarked;
