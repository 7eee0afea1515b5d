/** Answers the APIs of delegation tokens (KIP-48). */
@NullMarked
package io.barnabas.broker.handler.token;

import org.jspecify.annotations.NullMarked;
