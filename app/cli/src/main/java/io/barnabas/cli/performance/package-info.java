/** The tools that measure how much producers and consumers get done. */
@NullMarked
package io.barnabas.cli.performance;

import org.jspecify.annotations.NullMarked;
