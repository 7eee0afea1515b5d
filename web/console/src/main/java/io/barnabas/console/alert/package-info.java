/** Notices what goes wrong, and tells whoever wants to know. */
@NullMarked
package io.barnabas.console.alert;

import org.jspecify.annotations.NullMarked;
