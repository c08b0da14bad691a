package dev.holdfast.agents.planfile.problem;

import dev.holdfast.contract.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// Collects remarks on plan files: things that were left out or look wrong, but do not make a file
/// unusable. Files of octoDNS repeat the same options at hundreds of names, so equal remarks on one
/// file are merged into one, which names the first occurrence.
public final class PlanRemarks {

  static final int LIMIT = 1000;

  private record Text(String file, String reason) {}

  private static final class Occurrences {

    private final PlanProblem first;
    private int more;

    Occurrences(PlanProblem first) {
      this.first = first;
    }

    PlanProblem summary() {
      return more == 0
          ? first
          : new PlanProblem(
              first.file(),
              first.line(),
              first.key(),
              "%s (and at %d more %s in this file)"
                  .formatted(first.reason(), more, more == 1 ? "place" : "places"),
              first.group(),
              first.warning());
    }
  }

  private final SequencedMap<Text, Occurrences> occurrences = new LinkedHashMap<>();
  private final List<PlanProblem> skipped = new ArrayList<>();
  private long beyondLimit;

  public void add(PlanProblem remark) {
    Text text = new Text(remark.file(), remark.reason());
    Occurrences known = occurrences.get(text);
    if (known != null) {
      known.more++;
    } else if (occurrences.size() < LIMIT) {
      occurrences.put(text, new Occurrences(remark));
    } else {
      beyondLimit++;
    }
  }

  /// Notes an entry that is left out for this problem. Each such entry is reported by itself.
  public void addSkipped(PlanProblem problem) {
    skipped.add(
        new PlanProblem(
            problem.file(),
            problem.line(),
            problem.key(),
            "the name is skipped: " + problem.reason(),
            problem.toString()));
  }

  public List<PlanProblem> all() {
    List<PlanProblem> all =
        new ArrayList<>(occurrences.values().stream().map(Occurrences::summary).toList());
    if (beyondLimit > 0) {
      all.add(
          new PlanProblem(
              all.getLast().file(),
              0,
              "",
              Plural.format("%d more {remark is|remarks are} not shown", beyondLimit)));
    }
    all.addAll(skipped);
    return all;
  }

  /// Remarks on one file.
  public record OnFile(String file, Consumer<PlanProblem> all) {

    public void add(int line, String key, String reason) {
      all.accept(new PlanProblem(file, line, key, reason));
    }
  }
}
