/** Detects log corruption during reads, in the background, and when a log is opened. */
@NullMarked
package io.barnabas.log.integrity;

import org.jspecify.annotations.NullMarked;
