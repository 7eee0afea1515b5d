/** The addresses of the other brokers, and the node's connections to them. */
@NullMarked
package io.barnabas.broker.peer;

import org.jspecify.annotations.NullMarked;
