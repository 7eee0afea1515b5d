/** What is kept beyond a restart: how far groups were behind, and what the alerts need. */
@NullMarked
package io.barnabas.console.history;

import org.jspecify.annotations.NullMarked;
