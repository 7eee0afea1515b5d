/** Topics: lists, describes and changes them. */
@NullMarked
package io.barnabas.console.topic;

import org.jspecify.annotations.NullMarked;
