/** Applies and exports topics, users and ACLs, in the format of the Helm chart's values. */
@NullMarked
package io.barnabas.cli.provision;

import org.jspecify.annotations.NullMarked;
