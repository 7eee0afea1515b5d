/** kafka-leader-election.sh: has leaders elected on request. */
@NullMarked
package io.barnabas.cli.election;

import org.jspecify.annotations.NullMarked;
