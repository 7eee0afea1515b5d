/**
 * {@code barnabas verify}: checks a topic or a data folder for corruption, and salvages what is
 * readable.
 */
@NullMarked
package io.barnabas.cli.verify;

import org.jspecify.annotations.NullMarked;
