/** Record values by which a reader can tell loss, repetition and corruption. */
@Internal
@NullMarked
package io.barnabas.client.ledger;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
