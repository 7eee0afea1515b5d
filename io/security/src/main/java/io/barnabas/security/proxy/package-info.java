/** Which proxy an outgoing HTTP request goes through. */
@NullMarked
package io.barnabas.security.proxy;

import org.jspecify.annotations.NullMarked;
