package io.barnabas.cli.verify;

import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.journal.RecoveredLog;

/**
 * A partition's log in the data folder of a stopped broker.
 *
 * @param durableOffset it is known to have had all offsets below
 */
record StoredLog(
    LogIdentity identity, StartPoint start, long durableOffset, RecoveredLog journaled) {}
