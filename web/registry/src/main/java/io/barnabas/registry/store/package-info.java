/** The registry's state in the topic {@code _schemas}, and the rules by which it changes. */
@NullMarked
package io.barnabas.registry.store;

import org.jspecify.annotations.NullMarked;
