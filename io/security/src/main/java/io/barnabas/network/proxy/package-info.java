/** Which proxy an outgoing HTTP request goes through. */
@NullMarked
package io.barnabas.network.proxy;

import org.jspecify.annotations.NullMarked;
