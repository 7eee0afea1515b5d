package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class BsdTarTest {
  /** Builds in a copy of the checkout, because other tests are reading the checkout's archive. */
  @Test
  void aMacsTarPacksTheSameFilesInTheSameOrder(@TempDir Path folder) throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/bsdtar")), "needs Debian's libarchive-tools");
    Path ofGnu = Archive.made().getFirst();
    Job.begin(
            folder,
            """
        set -e; checkout='%s'; mkdir build path
        for part in bin conf config LICENSE NOTICE build/archive; do cp -a "$checkout/$part" $part; done
        ln -s "$checkout"/app "$checkout"/io "$checkout"/web .; ln -sf "$checkout/bin/barnabas" bin; ln -s /usr/bin/bsdtar path/tar
        printf '#!/bin/sh\\nexec "%%s/build/assemble"\\n' "$checkout" > build/assemble; chmod +x build/assemble
        PATH=$PWD/path:$PATH build/archive/make
        """
                .formatted(Archive.checkout().home()))
        .awaitExit(0);

    assertThat(Job.begin(folder, "tar -tf target/*.tgz").awaitExit(0))
        .isEqualTo(Job.begin(folder, "tar -tf '" + ofGnu + "'").awaitExit(0))
        .endsWith("/libs/complete\n");
  }
}
