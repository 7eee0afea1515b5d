/** Who may use the console: passwords, and who has logged in. */
@NullMarked
package io.barnabas.console.login;

import org.jspecify.annotations.NullMarked;
