package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.file.AtomicFile;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.story.Story;
import dev.holdfast.spec.story.StoryPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The page of `holdfast check --html`. It shows the first story that a run offers.
final class Picture {

  private final Optional<Path> file;
  private final List<Supplier<Story>> offered = new ArrayList<>();

  /// Refuses a file that cannot be written, before TLC spends minutes on its content.
  ///
  /// @param file empty if nobody has asked for a page
  /// @param traces the files that the run reads
  Picture(Optional<Path> file, List<Path> traces) throws IOException {
    this.file = file;
    Optional<String> problem = file.isPresent() ? problem(file.get(), traces) : Optional.empty();
    if (problem.isPresent()) {
      throw CommandException.usage(
          "--html cannot write %s: %s Nothing was checked.".formatted(file.get(), problem.get()));
    }
  }

  private static Optional<String> problem(Path file, List<Path> traces) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      return Optional.of("it is a directory or a device. Name a file, such as run.html.");
    }
    if (isInput(file, traces)) {
      return Optional.of(
          "that names something to check. Name the page too, as in 'holdfast check Incident_empty --html outage.html'.");
    }
    Path directory = file.toAbsolutePath().getParent();
    if (!Files.isDirectory(directory)) {
      return Optional.of("there is no directory %s.".formatted(directory));
    }
    if (!Files.isWritable(directory) || (Files.exists(file) && !Files.isWritable(file))) {
      return Optional.of("you may not write the file or its directory.");
    }
    try {
      // Only an attempt reveals a name that is too long, or a file system such as /proc.
      Files.delete(
          Files.createFile(
              Files.exists(file) || Files.isSymbolicLink(file)
                  ? AtomicFile.temporaryBeside(file)
                  : file));
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of("no file can be created in %s under this name.".formatted(directory));
    }
  }

  /// If FILE is forgotten, the next argument takes its place, and must not be overwritten.
  private static boolean isInput(Path file, List<Path> traces) throws IOException {
    for (Path trace : traces) {
      if (Files.exists(trace) && Files.exists(file) && Files.isSameFile(trace, file)) {
        return true;
      }
    }
    return file.toString().matches(".*\\.(tla|cfg|jsonl)")
        || !Checks.matching(file.toString()).isEmpty();
  }

  /// @param story is called only if the page shows it
  void offer(Supplier<Story> story) {
    offered.add(story);
  }

  /// Writes the page, or says that there is nothing to draw.
  void finish(PrintWriter out) throws IOException {
    if (file.isEmpty()) {
      return;
    }
    if (offered.isEmpty()) {
      out.printf(
          "%nThere is no counterexample to draw, so %s %s.%n",
          file.get(), Files.exists(file.get()) ? "keeps its earlier content" : "was not written");
    } else {
      Story story = offered.getFirst().get();
      String page = StoryPage.of(story);
      AtomicFile.replace(file.get(), AtomicFile.utf8(writer -> writer.write(page)));
      out.printf(
          "%nWrote the steps of %s to %s. Open that file in a browser.%n",
          story.title(), file.get());
    }
    if (offered.size() > 1) {
      out.printf(
          "%d configurations have a counterexample, and a page shows one. To draw another, check only its configuration.%n",
          offered.size());
    }
    out.flush();
  }
}
