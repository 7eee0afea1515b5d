/** Decides on what nodes have and can do: their log directories and their features. */
@NullMarked
package io.barnabas.metadata.controller.node;

import org.jspecify.annotations.NullMarked;
