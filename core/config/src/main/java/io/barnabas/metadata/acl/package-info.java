/** Who may do what: access control lists with Kafka's meaning, and the decisions that follow. */
@NullMarked
package io.barnabas.metadata.acl;

import org.jspecify.annotations.NullMarked;
