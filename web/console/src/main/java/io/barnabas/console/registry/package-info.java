/** A cluster's schema registry, in this process or outside: its pages, and schemas by their id. */
@NullMarked
package io.barnabas.console.registry;

import org.jspecify.annotations.NullMarked;
