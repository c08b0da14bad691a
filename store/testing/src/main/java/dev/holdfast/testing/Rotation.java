package dev.holdfast.testing;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/// Shares out cases that are too expensive for every CI run, so that any five commits in a row run
/// all of them.
///
/// The number of commits up to `HEAD` selects one of five turns, and `-Dtests.turn=N` selects
/// another. All cases run where that number is unknown, as in a shallow clone or an unpacked
/// archive. A test class that registers this extension adds the command that repeats its turn to
/// each failure.
public final class Rotation implements TestExecutionExceptionHandler, InvocationInterceptor {

  public static final int TURNS = 5;

  private static final String PROPERTY = "tests.turn";

  /// Every fifth of `cases`, or all of them at the [full size][TestSize] or without git history.
  public static <T> List<T> select(List<T> cases) {
    return turn().map(turn -> select(cases, turn)).orElse(cases);
  }

  /// @param turn from 1 to [#TURNS]
  static <T> List<T> select(List<T> cases, int turn) {
    return IntStream.range(0, cases.size())
        .filter(index -> index % TURNS == turn - 1)
        .mapToObj(cases::get)
        .toList();
  }

  /// Empty if all cases run.
  private static Optional<Integer> turn() {
    if (TestSize.isFull()) {
      return Optional.empty();
    }
    return Optional.ofNullable(System.getProperty(PROPERTY))
        .map(Rotation::parse)
        .or(() -> turnOf(Path.of("")));
  }

  static int parse(String turn) {
    return IntStream.rangeClosed(1, TURNS)
        .filter(it -> Integer.toString(it).equals(turn))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s is '%s'; use a number from 1 to %d".formatted(PROPERTY, turn, TURNS)));
  }

  static Optional<Integer> turnOf(Path directory) {
    return GitHistory.of(directory).map(history -> history.commits() % TURNS + 1);
  }

  @Override
  public void handleTestExecutionException(ExtensionContext test, Throwable failure) {
    throw new AssertionError(
        "%s failed. To repeat it:%n%s%n%s".formatted(test.getDisplayName(), command(test), failure),
        failure);
  }

  /// JUnit passes the failures of dynamic tests to no exception handler.
  @Override
  public void interceptDynamicTest(
      Invocation<Void> invocation, DynamicTestInvocationContext dynamic, ExtensionContext test) {
    try {
      invocation.proceed();
    } catch (Throwable failure) {
      handleTestExecutionException(test, failure);
    }
  }

  private static String command(ExtensionContext test) {
    if (test.getTestMethod().isEmpty()) {
      return command(test.getParent().orElseThrow());
    }
    return ("./mvnw verify -Dtest=none -Dit.test=%s#%s %s -Dtests.excluded=none"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false")
        .formatted(
            test.getRequiredTestClass().getSimpleName(),
            test.getRequiredTestMethod().getName(),
            turn()
                .map(turn -> "-D%s=%d".formatted(PROPERTY, turn))
                .orElse(TestSize.choose("-Dtests.size=small", "-Dtests.size=full")));
  }
}
