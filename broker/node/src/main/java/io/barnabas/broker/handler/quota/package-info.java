/** The APIs by which quotas are set and shown. */
@NullMarked
package io.barnabas.broker.handler.quota;

import org.jspecify.annotations.NullMarked;
