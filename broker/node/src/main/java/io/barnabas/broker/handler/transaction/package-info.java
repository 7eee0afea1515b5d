/** The APIs of transactional producers, and of those who look after them. */
@NullMarked
package io.barnabas.broker.handler.transaction;

import org.jspecify.annotations.NullMarked;
