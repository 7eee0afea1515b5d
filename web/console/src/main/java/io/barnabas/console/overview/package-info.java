/** What the first page shows, and the samples behind its charts. */
@NullMarked
package io.barnabas.console.overview;

import org.jspecify.annotations.NullMarked;
