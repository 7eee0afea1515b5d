/** HTTP: who may ask, what is answered, and in which form. */
@NullMarked
package io.barnabas.console.web;

import org.jspecify.annotations.NullMarked;
