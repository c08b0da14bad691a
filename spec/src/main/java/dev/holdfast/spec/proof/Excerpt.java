package dev.holdfast.spec.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tla2sany.st.Location;

/// The text of an expression, and the line at which it begins.
public record Excerpt(String module, int line, String text) {

  /// @param sources by module name
  static Excerpt of(Location place, Map<String, String> sources) {
    List<String> all = sources.get(place.source()).lines().toList();
    List<String> lines = new ArrayList<>(all.subList(place.beginLine() - 1, place.endLine()));
    // SANY counts a tab as several columns, so lines with tabs are shown whole.
    if (lines.stream().noneMatch(line -> line.contains("\t"))) {
      int before = place.beginColumn() - 1;
      lines.set(lines.size() - 1, lines.getLast().substring(0, place.endColumn()));
      lines.set(0, " ".repeat(before) + lines.getFirst().substring(before));
    }
    return new Excerpt(place.source(), place.beginLine(), String.join("\n", lines).stripIndent());
  }
}
