/** Runs plugins that were written for Kafka's broker. No type of Kafka's leaves this package. */
@NullMarked
package io.barnabas.plugin;

import org.jspecify.annotations.NullMarked;
