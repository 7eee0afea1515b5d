/** Coordinators of every kind, on the partitions of their topics that this broker leads. */
@NullMarked
package io.barnabas.broker.coordinator;

import org.jspecify.annotations.NullMarked;
