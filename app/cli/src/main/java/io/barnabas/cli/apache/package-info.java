/** Brings Apache Kafka's own programs, such as Connect, to an installation that lacks them. */
@NullMarked
package io.barnabas.cli.apache;

import org.jspecify.annotations.NullMarked;
