/** The compiler that Maven uses for the other modules, unless it is told {@code -Dquick}. */
package io.barnabas.checker;
