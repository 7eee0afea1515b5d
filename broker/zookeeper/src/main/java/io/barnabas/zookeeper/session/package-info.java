/** Reads and writes znodes. Only this package sees ZooKeeper's client. */
@NullMarked
package io.barnabas.zookeeper.session;

import org.jspecify.annotations.NullMarked;
