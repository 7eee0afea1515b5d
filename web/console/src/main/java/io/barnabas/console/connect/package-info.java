/** The connectors of a Kafka Connect cluster, through its REST API. */
@NullMarked
package io.barnabas.console.connect;

import org.jspecify.annotations.NullMarked;
