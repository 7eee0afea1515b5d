/**
 * Handlers for share consumers' fetches and acknowledgements, and for inter-broker share state
 * requests.
 */
@NullMarked
package io.barnabas.broker.handler.share;

import org.jspecify.annotations.NullMarked;
