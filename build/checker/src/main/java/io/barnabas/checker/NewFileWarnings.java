package io.barnabas.checker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.codehaus.plexus.compiler.CompilerMessage;
import org.codehaus.plexus.compiler.CompilerMessage.Kind;
import org.codehaus.plexus.compiler.CompilerResult;

/** {@code -Werror} for the files that were added after a commit. A renamed file stays exempt. */
final class NewFileWarnings {
  private final Path module;
  private final String exemptUpTo;

  NewFileWarnings(Path module, String exemptUpTo) {
    this.module = module;
    this.exemptUpTo = exemptUpTo;
  }

  /** Without the Git history no file is known to be new, and a warning says so. */
  CompilerResult asErrors(CompilerResult result) {
    if (result.getCompilerMessages().stream().noneMatch(NewFileWarnings::isWarningInFile)) {
      return result;
    }
    List<CompilerMessage> messages = new ArrayList<>(result.getCompilerMessages());
    try {
      Set<Path> added = addedFiles();
      for (int i = 0; i < messages.size(); i++) {
        CompilerMessage message = messages.get(i);
        if (isWarningInFile(message) && added.contains(Path.of(message.getFile()).toRealPath())) {
          messages.set(i, asError(message));
        }
      }
    } catch (IOException e) {
      String text = "Warnings in new tests do not fail this build: " + e.getMessage();
      messages.add(new CompilerMessage(text, Kind.WARNING));
    }
    return new CompilerResult(
        result.isSuccess() && messages.stream().noneMatch(CompilerMessage::isError), messages);
  }

  private static boolean isWarningInFile(CompilerMessage message) {
    return message.getFile() != null
        && (message.getKind() == Kind.WARNING || message.getKind() == Kind.MANDATORY_WARNING);
  }

  private static CompilerMessage asError(CompilerMessage warning) {
    return new CompilerMessage(
        warning.getFile(),
        Kind.ERROR,
        warning.getStartLine(),
        warning.getStartColumn(),
        warning.getEndLine(),
        warning.getEndColumn(),
        warning.getMessage());
  }

  private Set<Path> addedFiles() throws IOException {
    Path root = Path.of(git(module, "rev-parse", "--show-toplevel").strip()).toRealPath();
    String names =
        git(
                root,
                "diff",
                "-z",
                "--name-only",
                "--find-renames",
                "--diff-filter=A",
                exemptUpTo,
                "--")
            + git(root, "ls-files", "-z", "--others", "--exclude-standard");
    Set<Path> files = new HashSet<>();
    for (String name : names.split("\0", -1)) {
      files.add(root.resolve(name));
    }
    return files;
  }

  private static String git(Path folder, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-C", folder.toString()));
    command.addAll(List.of(arguments));
    Process git =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    if (git.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed");
    }
    return output;
  }
}
