package dev.holdfast.testing;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/// Shares out cases that are too expensive for every CI run, so that any five commits in a row run
/// all of them.
///
/// The number of commits up to `HEAD` selects one of five turns, and `-Dtests.turn=N` selects
/// another. A test class that registers this extension adds the command that repeats its turn to
/// each failure.
public final class Rotation implements TestExecutionExceptionHandler {

  public static final int TURNS = 5;

  private static final String PROPERTY = "tests.turn";

  /// Every fifth of `cases`, or all of them at the [full size][TestSize].
  public static <T> List<T> select(List<T> cases) {
    return TestSize.isFull() ? cases : select(cases, turn());
  }

  /// @param turn from 1 to [#TURNS]
  static <T> List<T> select(List<T> cases, int turn) {
    return IntStream.range(0, cases.size())
        .filter(index -> index % TURNS == turn - 1)
        .mapToObj(cases::get)
        .toList();
  }

  private static int turn() {
    String chosen = System.getProperty(PROPERTY);
    return chosen == null ? turnOf(Path.of("")) : parse(chosen);
  }

  static int parse(String turn) {
    return IntStream.rangeClosed(1, TURNS)
        .filter(it -> Integer.toString(it).equals(turn))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s is '%s'; use a number from 1 to %d".formatted(PROPERTY, turn, TURNS)));
  }

  static int turnOf(Path repository) {
    String directory = repository.toAbsolutePath().toString();
    try {
      String commits = Program.of("git", "-C", directory, "rev-list", "--count", "HEAD").output();
      return Integer.parseInt(commits.strip()) % TURNS + 1;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot count the commits; use a git clone, or give -D%s=1".formatted(PROPERTY), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while counting the commits", e);
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext test, Throwable failure) {
    throw new AssertionError(
        "%s failed. To repeat it:%n%s%n%s".formatted(test.getDisplayName(), command(test), failure),
        failure);
  }

  private static String command(ExtensionContext test) {
    return ("./mvnw verify -Dtest=none -Dit.test=%s#%s %s -Dtests.excluded=none"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false")
        .formatted(
            test.getRequiredTestClass().getSimpleName(),
            test.getRequiredTestMethod().getName(),
            TestSize.isFull() ? "-Dtests.size=full" : "-D%s=%d".formatted(PROPERTY, turn()));
  }
}
