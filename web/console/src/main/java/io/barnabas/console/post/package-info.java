/** Tells programs and people outside what the console has noticed. */
@NullMarked
package io.barnabas.console.post;

import org.jspecify.annotations.NullMarked;
