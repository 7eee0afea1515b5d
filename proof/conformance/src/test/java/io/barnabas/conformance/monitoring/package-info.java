/** Logs, MBeans and alert rules, as operators read them. */
@NullMarked
package io.barnabas.conformance.monitoring;

import org.jspecify.annotations.NullMarked;
