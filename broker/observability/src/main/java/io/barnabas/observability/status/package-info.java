/** What a broker tells of itself, as figures of one moment. */
@NullMarked
package io.barnabas.observability.status;

import org.jspecify.annotations.NullMarked;
