/** Checks that the schema id in each produced record is registered under the expected subject. */
@NullMarked
package io.barnabas.registry.validation;

import org.jspecify.annotations.NullMarked;
