/** The figures under the names that Kafka gives them, for JMX and for Prometheus. */
@NullMarked
package io.barnabas.observability.export;

import org.jspecify.annotations.NullMarked;
