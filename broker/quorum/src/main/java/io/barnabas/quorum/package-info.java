/**
 * Controllers that agree: the metadata log of a quorum, by Kafka's own Raft library, which no other
 * module sees.
 */
@NullMarked
package io.barnabas.quorum;

import org.jspecify.annotations.NullMarked;
