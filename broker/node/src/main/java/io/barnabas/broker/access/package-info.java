/** What each client may do: the authorizer's decisions, as handlers ask for them. */
@NullMarked
package io.barnabas.broker.access;

import org.jspecify.annotations.NullMarked;
