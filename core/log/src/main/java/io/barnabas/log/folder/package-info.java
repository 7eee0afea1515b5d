/**
 * The names of partition folders, and the files that say whom a folder or log directory belongs to.
 */
@NullMarked
package io.barnabas.log.folder;

import org.jspecify.annotations.NullMarked;
