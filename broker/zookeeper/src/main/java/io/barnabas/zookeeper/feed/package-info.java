/**
 * Brings the controller's image and its changes to the other brokers, by Fetch and FetchSnapshot.
 */
@NullMarked
package io.barnabas.zookeeper.feed;

import org.jspecify.annotations.NullMarked;
