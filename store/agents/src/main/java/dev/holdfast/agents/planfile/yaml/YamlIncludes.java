package dev.holdfast.agents.planfile.yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Reads the files that octoDNS's `!include` names. Their paths start at the including file.
///
/// A file must lie within the repository. Otherwise a pull request could copy any file of a
/// planner's machine into a TXT record.
///
/// @param chain the files that are being read, the outermost first
/// @param trees the files that were read, so that each is parsed only once
public record YamlIncludes(
    List<Path> chain, Path root, Consumer<Path> listener, Map<Path, YamlTree> trees) {

  private static final int MAX_CHAIN = 8;

  /// @param listener receives each included file before it is read
  public static YamlIncludes of(Path file, Path root, Consumer<Path> listener) {
    return new YamlIncludes(
        List.of(file.toAbsolutePath().normalize()), root, listener, new HashMap<>());
  }

  /// The contents of one file, or of a list of files. Lists are joined, and in mappings the later
  /// file wins. All nodes get the line of the tag.
  YamlTree read(YamlTree names, String key) {
    int line = names.line();
    List<YamlTree> parts =
        names.asList(key).stream()
            .map(name -> at(line, file(name.asText(key), line, key)))
            .toList();
    if (parts.size() < 2) {
      return parts.isEmpty() ? new YamlTree.Nothing(line) : parts.getFirst();
    }
    if (parts.getFirst() instanceof YamlTree.Sequence) {
      return new YamlTree.Sequence(
          line, parts.stream().flatMap(part -> part.asList(key).stream()).toList());
    }
    SequencedMap<String, YamlTree> entries = new LinkedHashMap<>();
    parts.forEach(part -> entries.putAll(Fields.of(part, key).mapping().entries()));
    return new YamlTree.Mapping(line, entries);
  }

  private YamlTree file(String name, int line, String key) {
    try {
      Path file = chain.getLast().resolveSibling(name).normalize();
      if (!trees.containsKey(file)) {
        trees.put(file, parsed(file));
      }
      return trees.get(file);
    } catch (YamlProblem inner) {
      throw new YamlProblem(line, key, "in the included file " + inner.in(name), inner);
    } catch (NoSuchFileException missing) {
      throw new YamlProblem(
          line, key, "the included file %s does not exist".formatted(name), missing);
    } catch (IOException | InvalidPathException unreadable) {
      throw new YamlProblem(
          line, key, "the included file %s cannot be read".formatted(name), unreadable);
    }
  }

  private YamlTree parsed(Path file) throws IOException {
    if (chain.contains(file) || chain.size() > MAX_CHAIN) {
      throw new YamlProblem(
          0,
          "",
          "it includes itself, or the includes are nested more than %d deep".formatted(MAX_CHAIN));
    }
    Path real = file.toRealPath();
    // A service runs in the root directory, which is no repository.
    boolean isInRoot = root.toRealPath().getParent() != null && real.startsWith(root.toRealPath());
    if (!Files.isRegularFile(real)
        || !isInRoot && !real.startsWith(chain.getFirst().getParent().toRealPath())) {
      throw new YamlProblem(
          0, "", "it is not a file within the directory of the plan files; move it there");
    }
    listener.accept(file);
    List<Path> longer = Stream.concat(chain.stream(), Stream.of(file)).toList();
    return YamlFile.tree(file, new YamlIncludes(longer, root, listener, trees))
        .orElse(new YamlTree.Nothing(0));
  }

  private static YamlTree at(int line, YamlTree tree) {
    return switch (tree) {
      case YamlTree.Text text -> new YamlTree.Text(line, text.text());
      case YamlTree.Nothing _ -> new YamlTree.Nothing(line);
      case YamlTree.Sequence list ->
          new YamlTree.Sequence(line, list.items().stream().map(item -> at(line, item)).toList());
      case YamlTree.Mapping mapping -> {
        SequencedMap<String, YamlTree> entries = new LinkedHashMap<>(mapping.entries());
        entries.replaceAll((_, value) -> at(line, value));
        yield new YamlTree.Mapping(line, entries);
      }
    };
  }
}
