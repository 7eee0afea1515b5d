/** What the controller's own listener serves: brokers that register and follow. */
@NullMarked
package io.barnabas.broker.controller;

import org.jspecify.annotations.NullMarked;
