/** The state of an open log, which appends, reads, retention and compaction share. */
@NullMarked
package io.barnabas.log.state;

import org.jspecify.annotations.NullMarked;
