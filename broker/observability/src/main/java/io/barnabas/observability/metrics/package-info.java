/** How the parts of a node report metrics under Kafka's MBean names. */
@NullMarked
package io.barnabas.observability.metrics;

import org.jspecify.annotations.NullMarked;
