package dev.holdfast.agents.planfile.yaml;

import java.util.List;
import java.util.SequencedMap;

/// A YAML document as a tree in which each node has its line number.
public sealed interface YamlTree {

  /// The line it starts on, counted from 1.
  int line();

  /// The kind of this node in the words of an error message, such as "a list".
  String kind();

  /// Returns the text of this node, which is at the path `key`.
  ///
  /// @throws YamlProblem if the node is not text
  default String asText(String key) {
    return switch (this) {
      case Text text -> text.text();
      case Nothing _ ->
          throw new YamlProblem(line(), key, "it is empty; write a value, or quotes around it");
      case Sequence _, Mapping _ ->
          throw new YamlProblem(line(), key, "it is %s; write text".formatted(kind()));
    };
  }

  /// Returns the items of this node, which is at the path `key`. Text counts as a list of one item.
  ///
  /// @throws YamlProblem if the node is neither a list nor text
  default List<YamlTree> asList(String key) {
    return switch (this) {
      case Sequence sequence -> sequence.items();
      case Text text -> List.of(text);
      case Nothing _ -> throw new YamlProblem(line(), key, "it is empty");
      case Mapping _ -> throw new YamlProblem(line(), key, "it is a mapping; write a list");
    };
  }

  /// @param text the scalar with its quotes and escapes resolved. It stays text even where YAML
  ///   would read a boolean or a number, as in `no` or `1.10`
  record Text(int line, String text) implements YamlTree {
    @Override
    public String kind() {
      return "text";
    }
  }

  /// A missing value, `null` or `~`.
  record Nothing(int line) implements YamlTree {
    @Override
    public String kind() {
      return "nothing";
    }
  }

  record Sequence(int line, List<YamlTree> items) implements YamlTree {
    @Override
    public String kind() {
      return "a list";
    }
  }

  /// @param entries in the order written
  record Mapping(int line, SequencedMap<String, YamlTree> entries) implements YamlTree {
    @Override
    public String kind() {
      return "a mapping";
    }
  }
}
