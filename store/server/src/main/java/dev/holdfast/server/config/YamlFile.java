package dev.holdfast.server.config;

import dev.holdfast.dns.textfile.BoundedYaml;
import dev.holdfast.dns.textfile.LookalikeBlanks;
import dev.holdfast.dns.textfile.NearestKey;
import dev.holdfast.dns.textfile.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Reads the values of a configuration file. Continues after an error, to find all of them.
final class YamlFile {

  /// The file, its list of members, one of them, and room for mistakes that have own messages.
  private static final int MAX_DEPTH = 8;

  private final Path file;
  private final Path directory;
  private final List<Problem> problems;
  private final List<RawValue> given = new ArrayList<>();
  private final Map<String, Integer> sectionLines = new HashMap<>();
  private boolean understood;

  private YamlFile(Path file, List<Problem> problems) {
    this.file = file;
    this.directory = file.toAbsolutePath().getParent();
    this.problems = problems;
  }

  static YamlFile read(Path file, List<Problem> problems) {
    YamlFile read = new YamlFile(file, problems);
    read.text()
        .flatMap(read::root)
        .ifPresent(root -> {
          read.understood = true;
          read.section(root, "");
        });
    return read;
  }

  /// Whether the file could be parsed; only then can missing keys be reported.
  boolean understood() {
    return understood;
  }

  List<RawValue> given() {
    return given;
  }

  /// The position of the section at `path`.
  Origin placeOf(String path) {
    return new Origin.Line(file, sectionLines.getOrDefault(path, 0));
  }

  private Optional<String> text() {
    try {
      return Optional.of(TextFile.read(file));
    } catch (CharacterCodingException notUtf8) {
      problem(0, "", "is not UTF-8");
    } catch (IOException unreadable) {
      problem(0, "", "cannot be read: " + reason(unreadable));
    }
    return Optional.empty();
  }

  private String reason(IOException unreadable) {
    if (unreadable instanceof AccessDeniedException) {
      return "permission denied";
    }
    return Files.exists(file) ? unreadable.getMessage() : "there is no such file";
  }

  private Optional<Node> root(String text) {
    try {
      Optional<Node> node =
          BoundedYaml.compose(
              LoadSettings.builder().setUseMarks(true).build(), new StringReader(text), MAX_DEPTH);
      if (node.isEmpty()) {
        problem(0, "", "is empty");
      }
      return node;
    } catch (MarkedYamlEngineException wrong) {
      int line = wrong.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
      String hint =
          wrong
              .getProblemMark()
              .flatMap(LookalikeBlanks::near)
              .or(() -> wrong.getContextMark().flatMap(LookalikeBlanks::near))
              .orElse("");
      problem(line, "", "is not valid YAML: " + wrong.getProblem() + hint);
    } catch (YamlEngineException wrong) {
      problem(0, "", "is not valid YAML: " + wrong.getMessage());
    }
    return Optional.empty();
  }

  private void section(Node node, String path) {
    sectionLines.put(path, lineOf(node));
    if (!(node instanceof MappingNode mapping)) {
      problem(lineOf(node), path, "must contain lines of the form `key: value`" + hint(node));
      return;
    }
    Set<String> seen = new HashSet<>();
    for (NodeTuple entry : mapping.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        problem(lineOf(entry.getKeyNode()), path, "has a key that is a list or a mapping");
      } else if (!seen.add(key.getValue())) {
        problem(lineOf(key), pathTo(path, key), "is given twice");
      } else if (!Keys.wordsIn(path).contains(key.getValue())) {
        problem(
            lineOf(key),
            pathTo(path, key),
            unknown(key.getValue(), Keys.wordsIn(path)) + hint(key));
      } else {
        entry(pathTo(path, key), key, entry.getValueNode());
      }
    }
  }

  private void entry(String path, ScalarNode word, Node node) {
    if (Keys.isList(path)) {
      list(path, word, node);
    } else if (Keys.find(path).isPresent()) {
      value(Keys.find(path).get(), path, word, node);
    } else {
      section(node, path);
    }
  }

  private void list(String path, ScalarNode word, Node node) {
    if (!(node instanceof SequenceNode sequence)) {
      problem(lineOf(word), path, "must be a list, `- key: value`" + hint(node));
      return;
    }
    for (int i = 0; i < sequence.getValue().size(); i++) {
      section(sequence.getValue().get(i), "%s[%d]".formatted(path, i));
    }
  }

  private void value(Key<?> key, String path, ScalarNode word, Node node) {
    Origin origin = new Origin.Line(file, lineOf(word));
    text(node, key.kind().several())
        .ifPresentOrElse(
            text -> given.add(new RawValue(key, path, text, origin, directory)),
            () -> problems.add(new Problem(origin, path, "must be a single value")));
  }

  /// The text of a value, or of several with commas between them.
  private static Optional<String> text(Node node, boolean mayBeSeveral) {
    if (mayBeSeveral
        && node instanceof SequenceNode several
        && several.getValue().stream().allMatch(ScalarNode.class::isInstance)) {
      return Optional.of(
          several.getValue().stream()
              .map(one -> ((ScalarNode) one).getValue())
              .collect(Collectors.joining(",")));
    }
    return node instanceof ScalarNode scalar ? Optional.of(scalar.getValue()) : Optional.empty();
  }

  private static String unknown(String word, TreeSet<String> known) {
    return NearestKey.of(word, known)
        .map("is an unknown key; did you mean '%s'?"::formatted)
        .orElse("is an unknown key; the keys here are " + String.join(", ", known));
  }

  private static String hint(Node node) {
    return node instanceof ScalarNode scalar
        ? LookalikeBlanks.in(scalar.getValue()).orElse("")
        : "";
  }

  private void problem(int line, String key, String reason) {
    problems.add(new Problem(new Origin.Line(file, line), key, reason));
  }

  private static String pathTo(String section, ScalarNode key) {
    return section.isEmpty() ? key.getValue() : section + "." + key.getValue();
  }

  private static int lineOf(Node node) {
    return node.getStartMark().map(Mark::getLine).map(line -> line + 1).orElse(0);
  }
}
