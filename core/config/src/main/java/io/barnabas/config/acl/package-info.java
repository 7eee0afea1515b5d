/** Who may do what: access control lists with Kafka's meaning, and the decisions that follow. */
@NullMarked
package io.barnabas.config.acl;

import org.jspecify.annotations.NullMarked;
