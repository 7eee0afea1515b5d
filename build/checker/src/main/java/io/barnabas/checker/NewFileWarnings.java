package io.barnabas.checker;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.codehaus.plexus.compiler.CompilerMessage;
import org.codehaus.plexus.compiler.CompilerMessage.Kind;
import org.codehaus.plexus.compiler.CompilerResult;

/** {@code -Werror} for the files that were added after a commit. A renamed file stays exempt. */
final class NewFileWarnings {
  /**
   * The added files, by commit and checkout. Reading the history takes seconds, so all modules
   * share the result.
   */
  private static final Map<String, Set<Path>> ADDED = new ConcurrentHashMap<>();

  private final Path module;
  private final String exemptUpTo;

  NewFileWarnings(Path module, String exemptUpTo) {
    this.module = module;
    this.exemptUpTo = exemptUpTo;
  }

  /**
   * Turns the warnings in new files into errors. Without the Git history, it only adds a warning
   * that new files cannot be identified.
   */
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
      if (result.isSuccess()) {
        // Hide the remaining warnings: they are in exempt files and should not be fixed.
        messages.removeIf(NewFileWarnings::isWarningInFile);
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
    Path root = AddedFiles.rootOf(module);
    String key = exemptUpTo + " " + root;
    Set<Path> files = ADDED.get(key);
    if (files == null) {
      files = AddedFiles.after(exemptUpTo, root).stream().map(root::resolve).collect(toSet());
      ADDED.put(key, files);
    }
    return files;
  }
}
