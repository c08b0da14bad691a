package dev.holdfast.agents.planfile.yaml;

import dev.holdfast.dns.textfile.LookalikeBlanks;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// Reads strict YAML: one document, without repeated keys, and within limits on size and depth. It
/// resolves aliases, merge keys and octoDNS's `!include`, and the nodes that they repeat count
/// towards the limits.
///
/// The tree is built from the library's events. The library's own tree would cost as much again,
/// and never finishes a mapping that merges itself.
public final class YamlReader {

  /// The largest file in bytes, which also limits its characters.
  public static final int MAX_BYTES = 64 << 20;

  /// The most nodes in one file, including those that aliases repeat.
  static final int MAX_NODES = 4_000_000;

  /// The deepest nesting. A plan needs these levels: name, list of record sets, record set, values,
  /// value, parameters, list.
  static final int MAX_DEPTH = 8;

  private static final LoadSettings SETTINGS =
      LoadSettings.builder().setCodePointLimit(MAX_BYTES).build();

  private static final String YAML_TAGS = "tag:yaml.org,2002:";
  private static final String INCLUDE = "!include";
  private static final String MERGE = "<<";

  /// Thrown if some entries of a file cannot be read without the rest.
  public static final class NeedsWholeFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final Parser events;
  private final int linesBefore;

  /// Empty while single entries are read.
  private final Optional<YamlIncludes> includes;

  /// An anchor has no tree until its node has ended.
  private final Map<String, Optional<YamlTree>> anchors = new HashMap<>();

  /// The keys and indexes that lead to the present node. They become text only for an error.
  private final Object[] path = new Object[MAX_DEPTH + 1];

  private int nodes;
  private long characters;

  private YamlReader(Reader in, int linesBefore, Optional<YamlIncludes> includes) {
    this.events = new ParserImpl(SETTINGS, new StreamReader(SETTINGS, in));
    this.linesBefore = linesBefore;
    this.includes = includes;
  }

  /// The document in `in`; empty where there is none, or nothing but comments.
  ///
  /// @throws YamlProblem if it is not YAML, or not strict enough
  static Optional<YamlTree> read(Reader in, YamlIncludes includes) throws IOException {
    return new YamlReader(in, 0, Optional.of(includes)).read();
  }

  /// Reads consecutive entries of a file, each of which must be complete by itself.
  ///
  /// @param linesBefore how many lines of the file are before `text`
  /// @throws NeedsWholeFileException if an entry refers to another one, or includes a file
  public static Optional<YamlTree> readEntries(String text, int linesBefore) throws IOException {
    return new YamlReader(new StringReader(text), linesBefore, Optional.empty()).read();
  }

  private Optional<YamlTree> read() throws IOException {
    try {
      return document();
    } catch (MarkedYamlEngineException problem) {
      Optional<Mark> mark = problem.getProblemMark().or(problem::getContextMark);
      String reason =
          Optional.ofNullable(problem.getProblem()).orElse("it is not well-formed YAML");
      throw new YamlProblem(
          mark.map(position -> position.getLine() + 1 + linesBefore).orElse(0),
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

  private Optional<YamlTree> document() {
    events.next();
    if (events.next() instanceof StreamEndEvent) {
      return Optional.empty();
    }
    YamlTree root = tree(events.next(), 0);
    events.next();
    if (events.next() instanceof DocumentStartEvent second) {
      throw new YamlProblem(
          line(second), "", "YAML: expected a single document, but found another document");
    }
    return Optional.of(root);
  }

  private YamlTree tree(Event event, int depth) {
    int line = line(event);
    if (event instanceof AliasEvent alias) {
      return counted(anchored(alias.getAlias().getValue(), line, depth), line, depth);
    }
    count(event instanceof ScalarEvent scalar ? scalar.getValue().length() : 0, line, depth);
    Optional<Anchor> anchor = ((NodeEvent) event).getAnchor();
    if (anchor.isPresent()) {
      anchors.put(anchor.get().getValue(), Optional.empty());
    }
    YamlTree tree;
    if (event instanceof ScalarEvent scalar) {
      tree =
          tagged(
              scalar.getTag(),
              isNull(scalar)
                  ? new YamlTree.Nothing(line)
                  : new YamlTree.Text(line, scalar.getValue()),
              depth);
    } else {
      tree =
          tagged(
              ((CollectionStartEvent) event).getTag(),
              event instanceof SequenceStartEvent ? sequence(line, depth) : mapping(line, depth),
              depth);
    }
    if (anchor.isPresent()) {
      anchors.put(anchor.get().getValue(), Optional.of(tree));
    }
    return tree;
  }

  private static boolean isNull(ScalarEvent scalar) {
    if (scalar.getTag().isPresent()) {
      return scalar.getTag().get().equals(YAML_TAGS + "null");
    }
    return scalar.isPlain()
        && switch (scalar.getValue()) {
          case "", "~", "null", "Null", "NULL" -> true;
          default -> false;
        };
  }

  private YamlTree tagged(Optional<String> tag, YamlTree tree, int depth) {
    if (tag.isEmpty() || tag.get().equals("!") || tag.get().startsWith(YAML_TAGS)) {
      return tree;
    }
    if (!tag.get().equals(INCLUDE)) {
      throw new YamlProblem(
          tree.line(), key(depth), "the tag '%s' is not supported".formatted(tag.get()));
    }
    return counted(
        includes.orElseThrow(NeedsWholeFileException::new).read(tree, key(depth)),
        tree.line(),
        depth);
  }

  private YamlTree anchored(String name, int line, int depth) {
    if (!anchors.containsKey(name)) {
      throw includes.isEmpty()
          ? new NeedsWholeFileException()
          : new YamlProblem(line, key(depth), "YAML: found undefined alias " + name);
    }
    return anchors
        .get(name)
        .orElseThrow(() ->
            new YamlProblem(
                line,
                key(depth),
                "*%s stands within &%s, so the value would contain itself; rename one of them"
                    .formatted(name, name)));
  }

  private YamlTree sequence(int line, int depth) {
    List<YamlTree> items = new ArrayList<>(2);
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      path[depth] = items.size();
      items.add(tree(next, depth + 1));
    }
    return new YamlTree.Sequence(line, items);
  }

  private YamlTree mapping(int line, int depth) {
    SequencedMap<String, YamlTree> entries = new LinkedHashMap<>(8);
    List<YamlTree> merged = new ArrayList<>(0);
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      if (depth == 0 && includes.isEmpty()) {
        anchors.clear();
      }
      String name = name(next, depth);
      path[depth] = name;
      if (name.equals(MERGE) && next instanceof ScalarEvent key && key.isPlain()) {
        merged.addAll(merges(depth));
      } else if (entries.put(name, tree(events.next(), depth + 1)) != null) {
        throw new YamlProblem(line(next), key(depth + 1), "the key is given twice");
      }
    }
    for (YamlTree other : merged) {
      Fields.of(other, YamlPath.below(key(depth), MERGE))
          .mapping()
          .entries()
          .forEach(entries::putIfAbsent);
    }
    return new YamlTree.Mapping(line, entries);
  }

  /// The mappings after a merge key. An alias among them adds no level of nesting.
  private List<YamlTree> merges(int depth) {
    Event value = events.next();
    if (!(value instanceof SequenceStartEvent list)
        || list.getTag().isPresent()
        || list.getAnchor().isPresent()) {
      YamlTree tree = merge(value, depth);
      return tree instanceof YamlTree.Sequence several ? several.items() : List.of(tree);
    }
    List<YamlTree> all = new ArrayList<>();
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      all.add(merge(next, depth));
    }
    return all;
  }

  private YamlTree merge(Event value, int depth) {
    return tree(value, value instanceof CollectionStartEvent ? depth + 1 : depth);
  }

  private String name(Event key, int depth) {
    if (key instanceof ScalarEvent scalar && scalar.getAnchor().isEmpty()) {
      return scalar.getValue();
    }
    if (!(key instanceof CollectionStartEvent) && tree(key, depth) instanceof YamlTree.Text text) {
      return text.text();
    }
    throw new YamlProblem(line(key), key(depth), "a key must be text");
  }

  /// Counts all nodes of a tree that is repeated or included here.
  private YamlTree counted(YamlTree tree, int line, int depth) {
    count(tree instanceof YamlTree.Text text ? text.text().length() : 0, line, depth);
    if (tree instanceof YamlTree.Sequence list) {
      for (int i = 0; i < list.items().size(); i++) {
        path[depth] = i;
        counted(list.items().get(i), line, depth + 1);
      }
    } else if (tree instanceof YamlTree.Mapping mapping) {
      mapping
          .entries()
          .forEach((name, value) -> {
            path[depth] = name;
            counted(value, line, depth + 1);
          });
    }
    return tree;
  }

  private void count(int length, int line, int depth) {
    if (++nodes > MAX_NODES) {
      throw new YamlProblem(
          line, key(depth), "the file holds more than %d values".formatted(MAX_NODES));
    }
    characters += length;
    if (characters > MAX_BYTES) {
      throw new YamlProblem(
          line,
          key(depth),
          "aliases expand the file to more than %d characters".formatted(MAX_BYTES));
    }
    if (depth > MAX_DEPTH) {
      throw new YamlProblem(
          line, key(depth), "it is nested more than %d levels deep".formatted(MAX_DEPTH));
    }
  }

  private String key(int depth) {
    String key = "";
    for (int i = 0; i < depth; i++) {
      key =
          path[i] instanceof Integer index
              ? YamlPath.item(key, index)
              : YamlPath.below(key, (String) path[i]);
    }
    return key;
  }

  private int line(Event event) {
    return event.getStartMark().orElseThrow().getLine() + 1 + linesBefore;
  }
}
