package dev.holdfast.spec.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The module `AnswerData.tla` for some runs.
///
/// @param alike for each run of the module, all runs of the trace that have these rows
record AnswerModule(String text, List<List<ModelRuns.Run>> alike) {

  static AnswerModule of(List<ModelRuns.Run> runs) {
    Map<String, Integer> definitions = new LinkedHashMap<>();
    Map<String, List<ModelRuns.Run>> byRows = new LinkedHashMap<>();
    // The run of a health check has one address.
    int values = 1;
    int lastPlan = 1;
    long lastCommit = 1;
    for (ModelRuns.Run run : runs) {
      RunRows rows = new RunRows(run, definitions);
      byRows.computeIfAbsent(rows.text(), _ -> new ArrayList<>()).add(run);
      values = Math.max(values, rows.symbols().valueCount());
      lastPlan = Math.max(lastPlan, rows.lastPlan());
      lastCommit = Math.max(lastCommit, rows.lastCommit());
    }
    String text =
        """
        ---------------------------- MODULE AnswerData -----------------------------
        EXTENDS Integers, Sequences, TLC

        TraceValues == TLCEval({"v" \\o ToString(number) : number \\in 1..%d})
        LastPlan == %d
        LastCommit == %d

        TraceDefinitions == <<
        %s
        >>

        Runs == <<
        %s
        >>
        =============================================================================
        """
            .formatted(
                values,
                lastPlan,
                lastCommit,
                String.join(",\n", definitions.keySet()),
                String.join(",\n", byRows.keySet()));
    return new AnswerModule(text, List.copyOf(byRows.values()));
  }
}
