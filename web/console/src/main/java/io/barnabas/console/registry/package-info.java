/**
 * The console's pages and schema lookups for a cluster's registry, whether built in or external.
 */
@NullMarked
package io.barnabas.console.registry;

import org.jspecify.annotations.NullMarked;
