/** Confluent's schema registry API: routes, their permissions and their JSON. */
@NullMarked
package io.barnabas.registry.api;

import org.jspecify.annotations.NullMarked;
