/** The schema registry, and HTTP access to topics. */
@NullMarked
package io.barnabas.registry;

import org.jspecify.annotations.NullMarked;
