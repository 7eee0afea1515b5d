/** Has our client library and kafka-clients do the same work, each in a process of its own. */
@NullMarked
package io.barnabas.benchmarks.client;

import org.jspecify.annotations.NullMarked;
