package io.barnabas.conformance.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes the archives without a runtime, once. {@code -Dportable=FOLDER} names existing ones. */
final class PortableArchives {
  private static final Path COPY = Path.of("target", "portable").toAbsolutePath();
  private static boolean areMade;

  private PortableArchives() {}

  /** Returns the folder with the archives and their SHA256SUMS. */
  static synchronized Path folder() throws IOException {
    String named = System.getProperty("portable");
    if (named != null) {
      return Path.of(named);
    }
    if (!areMade) {
      // In a copy of the checkout, because other tests are reading the checkout's archive.
      Job.begin(
              Files.createDirectories(COPY),
              """
              set -e; checkout='%s'; rm -rf checkout; mkdir -p checkout/build; cd checkout
              for part in bin conf config LICENSE NOTICE build/archive; do cp -a "$checkout/$part" $part; done
              ln -s "$checkout"/app "$checkout"/io "$checkout"/web .
              printf '#!/bin/sh\\nexec "%%s/bin/barnabas" "$@"\\n' "$checkout" > bin/barnabas
              printf '#!/bin/sh\\nexec "%%s/build/assemble"\\n' "$checkout" > build/assemble; chmod +x build/assemble
              build/archive/make --portable
              """
                  .formatted(Archive.checkout().home()))
          .awaitExit(0);
      areMade = true;
    }
    return COPY.resolve("checkout/target");
  }

  /** Returns the archive that ends in {@code zip} or {@code tgz}. */
  static Path ending(String ending) throws IOException {
    try (var files = Files.newDirectoryStream(folder(), "barnabas_*_portable." + ending)) {
      return files.iterator().next();
    }
  }
}
