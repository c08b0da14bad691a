package dev.holdfast.spec;

import dev.holdfast.testing.GitHistory;
import dev.holdfast.testing.Rotation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Leaves out of a run most of the checks that cannot show anything new.
///
/// A check that must fail shows that a model notices a flaw, or reaches a state. The last release
/// has run all of them. So such a check takes part in the [Rotation] while its row, its
/// configuration and all modules that it extends or instantiates are those of that release. Every
/// other check runs each time.
///
/// The texts that TLC gets are compared with those in the release's commit, so uncommitted edits
/// count. For example, a new comment in `Rules.tla` makes all checks of `AnyCaller` run, because
/// that module instantiates `Store`, which extends `State` and thereby `Rules`.
final class RotatingChecks {

  private static final String TLA = "spec/tla";
  private static final RotatingChecks OF_THIS_TREE = new RotatingChecks(Path.of(".."));

  private final Optional<GitHistory> history;
  private final String release;

  /// The paths of the release's modules and configurations by file name.
  private final Map<String, String> paths;

  private final CheckList released;
  private final Map<String, Optional<String>> texts = new HashMap<>();
  private final Map<String, Boolean> isSameFamily = new HashMap<>();

  /// Without the history of `tree`, every check counts as changed.
  RotatingChecks(Path tree) {
    history = GitHistory.of(tree);
    release = lastRelease(tree);
    List<String> files = history.map(it -> it.files(release, TLA)).orElse(List.of());
    paths =
        files.stream()
            .filter(file -> file.endsWith(".tla") || Model.isFile(file))
            .collect(Collectors.toMap(file -> Path.of(file).getFileName().toString(), it -> it));
    released =
        new CheckList(
            files.stream().filter(file -> file.endsWith("/checks.txt")).toList(),
            file -> text(file).orElseThrow());
  }

  /// Those of `checks` that run in this turn, in their order.
  static synchronized List<Check> select(List<Check> checks) {
    List<Check> selected = OF_THIS_TREE.select(checks, Rotation::select);
    System.out.printf("This turn has %d of %d checks.%n", selected.size(), checks.size());
    return selected;
  }

  /// @param turn selects among the checks that must fail. It gets the changed ones too, so that the
  ///   edit of one module does not move the checks of other modules to other turns
  List<Check> select(List<Check> checks, UnaryOperator<List<Check>> turn) {
    Set<Check> due =
        Set.copyOf(turn.apply(checks.stream().filter(RotatingChecks::mustFail).toList()));
    return checks.stream()
        .filter(check -> !mustFail(check) || due.contains(check) || !isUnchanged(check))
        .toList();
  }

  static boolean mustFail(Check check) {
    return !(check.expected() instanceof Expectation.Holds);
  }

  private boolean isUnchanged(Check check) {
    return released.checks().contains(check)
        && released
            .configuration(check.configuration(), name -> file(name + ".cfg"))
            .equals(Resources.model(check.configuration()))
        && isSameFamily.computeIfAbsent(
            check.module(),
            root ->
                ModuleFamily.of(root, name -> file(name + ".tla")).equals(ModuleFamily.of(root)));
  }

  private Optional<String> file(String name) {
    return Optional.ofNullable(paths.get(name)).flatMap(this::text);
  }

  private Optional<String> text(String path) {
    return texts.computeIfAbsent(path, _ -> history.flatMap(it -> it.text(release, path)));
  }

  private static String lastRelease(Path tree) {
    try {
      return Files.readString(tree.resolve(".ci/releases")).strip().lines().toList().getLast();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
