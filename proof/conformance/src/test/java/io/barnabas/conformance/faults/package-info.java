/** Real processes under load and faults, and a check of all that their clients were told. */
@NullMarked
package io.barnabas.conformance.faults;

import org.jspecify.annotations.NullMarked;
