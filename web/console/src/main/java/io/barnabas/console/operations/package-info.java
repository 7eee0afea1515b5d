/** What operators look at: broker settings, ACLs, the quorum, reassignments, transactions. */
@NullMarked
package io.barnabas.console.operations;

import org.jspecify.annotations.NullMarked;
