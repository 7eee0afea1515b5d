/**
 * Reads the files that users write, for broker, tools, client and console. It blocks, so it is not
 * for shards. The client library ships it: Java 21 only.
 */
@NullMarked
package io.barnabas.environment.text;

import org.jspecify.annotations.NullMarked;
