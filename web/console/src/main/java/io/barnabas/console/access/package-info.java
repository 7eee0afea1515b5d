/** What visitors may do, and the roles that give it to them. */
@NullMarked
package io.barnabas.console.access;

import org.jspecify.annotations.NullMarked;
