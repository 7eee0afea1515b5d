/** Takes a failed, corrupt or incomplete replica out of service, and repairs it from its peers. */
@NullMarked
package io.barnabas.replication.repair;

import org.jspecify.annotations.NullMarked;
