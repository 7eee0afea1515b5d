/**
 * Reads user-written files for the broker, tools, client and console. Calls block, so they must not
 * run on a shard. The client library ships this package, so it must compile for Java 21.
 */
@NullMarked
package io.barnabas.environment.text;

import org.jspecify.annotations.NullMarked;
