/** Notes what visitors of the console change. */
@NullMarked
package io.barnabas.console.audit;

import org.jspecify.annotations.NullMarked;
