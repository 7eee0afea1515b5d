/** The brokers of the cluster, one by one. */
@NullMarked
package io.barnabas.console.broker;

import org.jspecify.annotations.NullMarked;
