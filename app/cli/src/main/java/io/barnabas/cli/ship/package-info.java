/** Ships the lines of log files to a topic, each once. */
@NullMarked
package io.barnabas.cli.ship;

import org.jspecify.annotations.NullMarked;
