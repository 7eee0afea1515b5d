/** barnabas secure: certificates, an administrator, and the settings that need them. */
@NullMarked
package io.barnabas.cli.secure;

import org.jspecify.annotations.NullMarked;
