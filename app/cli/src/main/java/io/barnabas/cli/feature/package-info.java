/** The options and lookups of feature levels, which the storage and feature tools share. */
@NullMarked
package io.barnabas.cli.feature;

import org.jspecify.annotations.NullMarked;
