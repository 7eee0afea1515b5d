/** What a broker tells of itself, as figures of one moment. */
@NullMarked
package io.barnabas.console.figures;

import org.jspecify.annotations.NullMarked;
