package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.Progress;
import dev.holdfast.spec.Check;
import dev.holdfast.spec.CheckResult;
import dev.holdfast.spec.ProgressListener;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Shows on a terminal which checks are running, and passes their results on in the order of the
/// checks, each as soon as all earlier ones have finished.
final class CheckProgress implements ProgressListener {

  /// A line that wraps cannot be overwritten.
  private static final int COLUMNS = 79;

  private final Progress progress;
  private final List<Check> checks;
  private final Consumer<CheckResult> inOrder;
  private final Map<Check, Long> running = new LinkedHashMap<>();
  private final Map<Check, CheckResult> finished = new HashMap<>();
  private int passedOn;

  CheckProgress(Progress progress, List<Check> checks, Consumer<CheckResult> inOrder) {
    this.progress = progress;
    this.checks = checks;
    this.inOrder = inOrder;
  }

  @Override
  public void started(Check check) {
    progressed(check, 0);
  }

  @Override
  public void progressed(Check check, long distinctStates) {
    running.put(check, distinctStates);
    show();
  }

  @Override
  public void finished(CheckResult result) {
    running.remove(result.check());
    finished.put(result.check(), result);
    progress.clear();
    while (passedOn < checks.size() && finished.containsKey(checks.get(passedOn))) {
      inOrder.accept(finished.get(checks.get(passedOn++)));
    }
    show();
  }

  private void show() {
    if (!running.isEmpty()) {
      StringBuilder line =
          new StringBuilder("%d of %d done".formatted(finished.size(), checks.size()));
      running.forEach((check, states) ->
          line.append(", %s: %,d states".formatted(check.configuration(), states)));
      progress.showAtOnce(line.substring(0, Math.min(line.length(), COLUMNS)));
    }
  }
}
