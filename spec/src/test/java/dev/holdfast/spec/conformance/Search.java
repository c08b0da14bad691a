package dev.holdfast.spec.conformance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Selects the states in which a [Comparison] continues.
interface Search {

  Search COMPLETE = level -> level;

  /// @param level the new states that are one step further from the start than the previous ones
  List<Node> select(List<Node> level);

  /// Continues in at most `width` states of each level, and so gets deep into a large model. The
  /// sample is the same in every run.
  static Search sample(int width) {
    return level -> {
      List<Node> shuffled = new ArrayList<>(level);
      Collections.shuffle(shuffled, new Random(1));
      return shuffled.stream().limit(width).toList();
    };
  }

  /// Follows only these commands from the start.
  static Search along(List<String> commands) {
    return level -> level.stream().filter(node -> isOnPath(node, commands)).toList();
  }

  /// Follows these commands from the start, and searches from the state that they lead to.
  default Search after(List<String> commands) {
    return level ->
        level.isEmpty() || level.getFirst().path().size() > commands.size()
            ? select(level)
            : along(commands).select(level);
  }

  private static boolean isOnPath(Node node, List<String> commands) {
    List<String> path = node.path().stream().map(SpecCommand::toString).toList();
    return Collections.indexOfSubList(commands, path) == 0;
  }
}
