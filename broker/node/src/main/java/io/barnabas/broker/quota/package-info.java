/** Keeps clients to their quotas: measures what they use, and has them wait. */
@NullMarked
package io.barnabas.broker.quota;

import org.jspecify.annotations.NullMarked;
