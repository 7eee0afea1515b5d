/** The APIs by which ACLs are made, listed and taken away. */
@NullMarked
package io.barnabas.broker.handler.acl;

import org.jspecify.annotations.NullMarked;
