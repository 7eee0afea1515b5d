/** Runs the web console by itself, from the settings of Kafka Eagle (EFAK). */
@NullMarked
package io.barnabas.cli.eagle;

import org.jspecify.annotations.NullMarked;
