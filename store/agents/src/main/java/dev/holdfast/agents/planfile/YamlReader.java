package dev.holdfast.agents.planfile;

import dev.holdfast.dns.textfile.BoundedYaml;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// Reads strict YAML: one document, without repeated keys or custom tags, and within limits on size
/// and depth. Aliases are resolved, and the nodes that they repeat count towards the limits.
final class YamlReader {

  /// The largest file in bytes, which also limits its characters.
  static final int MAX_OCTETS = 64 << 20;

  /// The most nodes in one file, including those that aliases repeat.
  static final int MAX_NODES = 4_000_000;

  /// The deepest nesting. A plan needs these levels: name, list of record sets, record set, values,
  /// value, parameters, list.
  static final int MAX_DEPTH = 8;

  private static final LoadSettings SETTINGS =
      LoadSettings.builder()
          .setSchema(new CoreSchema())
          .setCodePointLimit(MAX_OCTETS)
          .setMaxAliasesForCollections(MAX_NODES)
          .setAllowRecursiveKeys(false)
          .setAllowNonScalarKeys(false)
          .build();

  private static final String YAML_TAGS = "tag:yaml.org,2002:";

  private final int linesBefore;
  private int nodes;
  private long characters;

  private YamlReader(int linesBefore) {
    this.linesBefore = linesBefore;
  }

  /// The document in `in`; empty where there is none, or nothing but comments.
  ///
  /// @throws YamlProblem if it is not YAML, or not strict enough
  static Optional<YamlTree> read(Reader in) throws IOException {
    return read(in, 0);
  }

  /// @param linesBefore how many lines of the file are before `in`
  static Optional<YamlTree> read(Reader in, int linesBefore) throws IOException {
    try {
      YamlReader reader = new YamlReader(linesBefore);
      return BoundedYaml.compose(SETTINGS, in, MAX_DEPTH + 1).map(root -> reader.tree(root, "", 0));
    } catch (MarkedYamlEngineException problem) {
      Optional<Mark> mark = problem.getProblemMark().or(problem::getContextMark);
      String reason =
          Optional.ofNullable(problem.getProblem()).orElse("it is not well-formed YAML");
      throw new YamlProblem(
          mark.map(place -> place.getLine() + 1 + linesBefore).orElse(0),
          "",
          "YAML: " + reason + advice(reason) + mark.flatMap(LookalikeBlanks::near).orElse(""),
          problem);
    } catch (YamlEngineException problem) {
      if (problem.getCause() instanceof IOException unreadable) {
        throw unreadable;
      }
      throw new YamlProblem(0, "", "YAML: " + firstLine(problem.getMessage()));
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  private static String advice(String reason) {
    return reason.contains("unknown escape")
        ? "; write the value in single quotes, where a backslash needs no escape"
        : "";
  }

  private static String firstLine(String message) {
    return message == null
        ? "it is not well-formed"
        : message.lines().findFirst().orElse("it is not well-formed");
  }

  private YamlTree tree(Node node, String key, int depth) {
    int line = line(node);
    if (++nodes > MAX_NODES) {
      throw new YamlProblem(line, key, "the file holds more than %d values".formatted(MAX_NODES));
    }
    characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
    if (characters > MAX_OCTETS) {
      throw new YamlProblem(
          line, key, "aliases expand the file to more than %d characters".formatted(MAX_OCTETS));
    }
    if (depth > MAX_DEPTH) {
      throw new YamlProblem(
          line, key, "it is nested more than %d levels deep".formatted(MAX_DEPTH));
    }
    Tag tag = node.getTag();
    if (!tag.getValue().startsWith(YAML_TAGS)) {
      throw new YamlProblem(
          line,
          key,
          tag.getValue().equals("!include")
              ? "octoDNS's '!include' is not supported; write what the other file says here"
              : "the tag '%s' is not supported".formatted(tag.getValue()));
    }
    return switch (node) {
      case ScalarNode scalar ->
          tag.equals(Tag.NULL)
              ? new YamlTree.Nothing(line)
              : new YamlTree.Text(line, scalar.getValue());
      case SequenceNode sequence ->
          new YamlTree.Sequence(line, items(sequence.getValue(), key, depth));
      case MappingNode mapping ->
          new YamlTree.Mapping(line, entries(mapping.getValue(), key, depth));
      default -> throw new YamlProblem(line, key, "YAML: it is neither text nor list nor mapping");
    };
  }

  private List<YamlTree> items(List<Node> sequence, String key, int depth) {
    List<YamlTree> items = new ArrayList<>(sequence.size());
    for (Node item : sequence) {
      items.add(tree(item, "%s[%d]".formatted(key, items.size()), depth + 1));
    }
    return items;
  }

  private SequencedMap<String, YamlTree> entries(List<NodeTuple> mapping, String key, int depth) {
    SequencedMap<String, YamlTree> entries = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping) {
      if (!(tuple.getKeyNode() instanceof ScalarNode name)) {
        throw new YamlProblem(line(tuple.getKeyNode()), key, "a key must be text");
      }
      String path = YamlPath.below(key, name.getValue());
      if (entries.containsKey(name.getValue())) {
        throw new YamlProblem(line(name), path, "the key is given twice");
      }
      entries.put(name.getValue(), tree(tuple.getValueNode(), path, depth + 1));
    }
    return entries;
  }

  private int line(Node node) {
    return node.getStartMark().map(mark -> mark.getLine() + 1 + linesBefore).orElse(0);
  }

  /// Finds characters that look like a space or are invisible, but that YAML does not treat as
  /// spaces. They come with text that is pasted from web pages and word processors.
  private static final class LookalikeBlanks {

    private LookalikeBlanks() {}

    /// A hint to append to an error message, if the line of `mark` or the line before it has such a
    /// character.
    static Optional<String> near(Mark mark) {
      int[] text = mark.getBuffer();
      int from = lineStart(text, Math.max(0, lineStart(text, mark.getPointer()) - 1));
      return Arrays.stream(text, from, Math.min(text.length, lineEnd(text, mark.getPointer())))
          .filter(LookalikeBlanks::isOdd)
          .mapToObj(character ->
              "; this line or the one before has an unusual space or an invisible character (U+%04X); replace it"
                  .formatted(character))
          .findFirst();
    }

    private static int lineStart(int[] text, int at) {
      int start = Math.min(at, text.length);
      while (start > 0 && text[start - 1] != '\n') {
        start--;
      }
      return start;
    }

    private static int lineEnd(int[] text, int at) {
      int end = at;
      while (end < text.length && text[end] != '\n') {
        end++;
      }
      return end;
    }

    private static boolean isOdd(int character) {
      return character >= 0x80
          && (Character.getType(character) == Character.SPACE_SEPARATOR
              || Character.getType(character) == Character.FORMAT);
    }
  }
}
