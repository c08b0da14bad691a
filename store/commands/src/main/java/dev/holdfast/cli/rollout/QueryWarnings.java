package dev.holdfast.cli.rollout;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds what makes the query of a gate mean something else than it seems to.
final class QueryWarnings {

  private static final Pattern STRING_OR_COMMENT =
      Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'|`[^`]*`|#.*");
  private static final Pattern COMPARISON = Pattern.compile("(?i)(==|!=|[<>]=?)\\s*(bool\\b)?");
  private static final String ADVICE =
      " Leave the comparison out, and give --at-least or --at-most.";

  private QueryWarnings() {}

  static Optional<String> of(String query) {
    String bare = STRING_OR_COMMENT.matcher(query).replaceAll("").replaceAll("\\{[^}]*}", "");
    List<MatchResult> comparisons = COMPARISON.matcher(bare).results().toList();
    return comparisons.stream()
        .filter(it -> it.group(2) == null)
        .findFirst()
        .map(it ->
            "Warning: the comparison '%s' only drops the series for which it is false, so the gate can pass while some of them fail."
                    .formatted(it.group(1))
                + ADVICE)
        .or(() ->
            Optional.of(
                    "Warning: without traffic a ratio is NaN, which the comparison turns into 0, and that aborts the rollout."
                        + ADVICE)
                .filter(_ -> !comparisons.isEmpty() && bare.contains("/")));
  }
}
