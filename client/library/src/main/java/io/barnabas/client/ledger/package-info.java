/** Record values by which a reader can tell loss, repetition and corruption. */
@NullMarked
package io.barnabas.client.ledger;

import org.jspecify.annotations.NullMarked;
