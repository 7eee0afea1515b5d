/** What the web console needs of the broker that it runs in. */
@NullMarked
package io.barnabas.broker.console;

import org.jspecify.annotations.NullMarked;
