package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.Progress;
import dev.holdfast.spec.Check;
import dev.holdfast.spec.CheckResult;
import dev.holdfast.spec.ProgressListener;
import java.util.LinkedHashMap;
import java.util.Map;

/// Shows which checks run, and without a terminal prints a line for each that is done.
final class CheckProgress implements ProgressListener {

  private static final int COLUMNS = 110;

  private final Progress progress;
  private final int total;
  private final Map<Check, Long> running = new LinkedHashMap<>();
  private int done;

  CheckProgress(Progress progress, int total) {
    this.progress = progress;
    this.total = total;
  }

  @Override
  public void started(Check check) {
    running.put(check, 0L);
    show();
  }

  @Override
  public void progressed(Check check, long distinctStates) {
    running.put(check, distinctStates);
    show();
  }

  @Override
  public void finished(CheckResult result) {
    running.keySet().removeIf(check -> check.configuration().equals(result.configuration()));
    done++;
    progress.print(
        "%d of %d: %s %s"
            .formatted(
                done,
                total,
                result.configuration(),
                result.isAsExpected() ? "as expected" : "NOT AS EXPECTED"));
    show();
  }

  private void show() {
    if (!running.isEmpty()) {
      StringBuilder line = new StringBuilder("%d of %d done".formatted(done, total));
      running.forEach((check, states) ->
          line.append(", %s: %,d states".formatted(check.configuration(), states)));
      progress.showAtOnce(line.substring(0, Math.min(line.length(), COLUMNS)));
    }
  }
}
