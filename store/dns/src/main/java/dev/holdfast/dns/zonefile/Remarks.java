package dev.holdfast.dns.zonefile;

import dev.holdfast.contract.Plural;
import dev.holdfast.dns.review.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Collects remarks on records that were dropped, changed or look wrong in an accepted file. The
/// first of each kind are kept, so that frequent remarks do not hide rare ones; the others are
/// counted.
final class Remarks {

  /// How many remarks of one kind are kept.
  static final int LIMIT = 100;

  private static final class Kind {
    private long total;
    private FilePosition last = new FilePosition("", 0);
    private Optional<Warning> lastWarning = Optional.empty();
  }

  private final List<Problem> kept = new ArrayList<>();
  private final Map<String, Kind> kinds = new HashMap<>();
  private final Set<String> once = new HashSet<>();

  /// Adds a remark. Remarks with the same `format` are of the same kind.
  void add(FilePosition position, String format, Object... values) {
    add(position, Optional.empty(), format, values);
  }

  void add(FilePosition position, Warning warning) {
    add(position, Optional.of(warning), warning.format(), warning.values().toArray());
  }

  private void add(
      FilePosition position, Optional<Warning> warning, String format, Object[] values) {
    Kind kind = kinds.computeIfAbsent(format, _ -> new Kind());
    kind.total++;
    kind.last = position;
    kind.lastWarning = warning;
    if (kind.total <= LIMIT) {
      kept.add(new Problem(position, format.formatted(values), warning));
    }
  }

  /// Adds a remark that concerns the whole file, unless the file has it already.
  void addOnce(FilePosition position, String text) {
    if (once.add(position.file() + text)) {
      kept.add(new Problem(position, text));
    }
  }

  /// All remarks by file and line.
  List<Problem> toList() {
    List<Problem> remarks = new ArrayList<>(kept);
    for (Map.Entry<String, Kind> entry : kinds.entrySet()) {
      Kind kind = entry.getValue();
      if (kind.total > LIMIT) {
        remarks.add(
            new Problem(
                kind.last,
                Plural.format("the last of %d more such {remark|remarks}", kind.total - LIMIT),
                kind.lastWarning));
      }
    }
    remarks.sort(
        Comparator.comparing((Problem remark) -> remark.position().file())
            .thenComparing(remark -> remark.position().line()));
    return List.copyOf(remarks);
  }
}
