package io.barnabas.cli.verify;

import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.journal.RecoveredLog;

/**
 * A partition's log in the log directory of a stopped broker.
 *
 * @param durableOffset the log is known to have contained all offsets below this one
 */
record StoredLog(
    LogIdentity identity, StartPoint start, long durableOffset, RecoveredLog journaled) {}
