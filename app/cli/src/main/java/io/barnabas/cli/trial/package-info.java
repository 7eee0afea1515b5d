/**
 * {@code barnabas trial}: measures any Kafka cluster, and checks that it keeps what it
 * acknowledges.
 */
@Internal
@NullMarked
package io.barnabas.cli.trial;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
