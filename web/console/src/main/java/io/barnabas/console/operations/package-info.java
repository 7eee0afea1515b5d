/** The pages for operators: broker configs, ACLs, the quorum, reassignments and transactions. */
@NullMarked
package io.barnabas.console.operations;

import org.jspecify.annotations.NullMarked;
