/**
 * {@code barnabas trial}: measures any Kafka cluster, and checks that it keeps what it
 * acknowledges.
 */
@NullMarked
package io.barnabas.cli.trial;

import org.jspecify.annotations.NullMarked;
