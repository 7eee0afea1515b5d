/**
 * The work of the batch files in bin\windows. It is done in Java, because cmd.exe garbles quoted
 * options, limits a line to 8,191 characters, and can't ask a process to shut down.
 */
@NullMarked
package io.barnabas.cli.windows;

import org.jspecify.annotations.NullMarked;
