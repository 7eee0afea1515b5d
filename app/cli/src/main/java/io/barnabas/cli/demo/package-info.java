/** A small shop that plays on a running broker, so that there is something to see. */
@NullMarked
package io.barnabas.cli.demo;

import org.jspecify.annotations.NullMarked;
