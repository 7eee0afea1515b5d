/** Runs plugins that were written for Kafka's broker. No type of Kafka's leaves this package. */
@Internal
@NullMarked
package io.barnabas.plugin;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
