package io.barnabas.checker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the files that were added after a commit. Renames are followed commit by commit, because a
 * file that was both moved and edited may no longer resemble its first version.
 */
final class AddedFiles {
  private static final String RENAMES = "-z --name-status --find-renames --diff-filter=R ";

  private AddedFiles() {}

  /** Prints the files added after the given commit, for {@code build/lint/run}. */
  public static void main(String[] arguments) throws IOException {
    after(arguments[0], rootOf(Path.of("."))).forEach(System.out::println);
  }

  static Path rootOf(Path folder) throws IOException {
    return Path.of(git(folder, "rev-parse --show-toplevel").strip()).toRealPath();
  }

  /** The paths are relative to the root of the checkout, and include untracked files. */
  static Set<String> after(String commit, Path root) throws IOException {
    Set<String> old = new HashSet<>(fields(git(root, "ls-tree -r -z --name-only " + commit)));
    String renames =
        git(root, "log --reverse --topo-order --format= " + RENAMES + commit + "..HEAD --")
            + git(root, "diff " + RENAMES + "HEAD --");
    for (Iterator<String> field = fields(renames).iterator(); field.hasNext(); ) {
      field.next(); // the status
      boolean wasOld = old.contains(field.next());
      String newName = field.next();
      if (wasOld) {
        old.add(newName);
      }
    }
    Set<String> added =
        new TreeSet<>(fields(git(root, "ls-files -z --cached --others --exclude-standard")));
    added.removeIf(name -> old.contains(name) || !Files.exists(root.resolve(name)));
    return added;
  }

  private static List<String> fields(String output) {
    return output.isEmpty() ? List.of() : List.of(output.split("\0", 0));
  }

  private static String git(Path folder, String arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-C", folder.toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    Process git =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    if (git.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed");
    }
    return output;
  }
}
