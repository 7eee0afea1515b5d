package io.barnabas.cli.ship;

import java.util.List;

/**
 * Says how far a log is shipped. It knows its file by what is in it, for names and inodes change.
 *
 * @param offset of the next byte to ship
 * @param head checksum of the file's first bytes
 * @param tail checksum of the bytes before the offset
 * @param lastLines checksums of the last lines shipped, the oldest first
 * @param inode of the file; it tells apart files that begin alike
 * @param modifiedMs when the file was changed last; older files are done with
 */
record Place(
    long offset, int head, int tail, List<Integer> lastLines, String inode, long modifiedMs) {
  /** Before all that is written after that time. */
  static Place after(long modifiedMs) {
    return new Place(0, 0, 0, List.of(), "", modifiedMs);
  }

  /** The same, in a file as it was seen just now. */
  Place in(Generation file) {
    return new Place(offset, head, tail, lastLines, file.inode(), file.modifiedMs());
  }
}
