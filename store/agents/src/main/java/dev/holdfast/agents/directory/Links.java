package dev.holdfast.agents.directory;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Follows each symbolic link only once. All paths through a link therefore lead into the same
/// directory, even if the link is switched meanwhile.
final class Links {
  private static final int MAX_CHAIN = 40;

  record Link(Path path, Path target) {}

  /// @param real has no links, and need not exist
  /// @param links that lead there
  record Way(Path real, List<Link> links) {}

  private final Map<Path, Way> ways = new HashMap<>();

  Path real(Path path) throws IOException {
    return way(path).real();
  }

  Way way(Path path) throws IOException {
    return way(path.toAbsolutePath(), 0);
  }

  private Way way(Path path, int depth) throws IOException {
    Way way = ways.get(path);
    if (way == null) {
      way = path.getParent() == null ? new Way(path, List.of()) : follow(path, depth);
      ways.put(path, way);
    }
    return way;
  }

  private Way follow(Path path, int depth) throws IOException {
    if (depth > MAX_CHAIN) {
      throw new FileSystemLoopException(path.toString());
    }
    Way parent = way(path.getParent(), depth);
    Path entry = parent.real().resolve(path.getFileName()).normalize();
    List<Link> links = new ArrayList<>(parent.links());
    Way rest;
    if (!entry.equals(path)) {
      rest = way(entry, depth);
    } else if (Files.isSymbolicLink(path)) {
      Path target = Files.readSymbolicLink(path);
      links.add(new Link(path, target));
      rest = way(path.resolveSibling(target), depth + 1);
    } else {
      return new Way(path, parent.links());
    }
    links.addAll(rest.links());
    return new Way(rest.real(), links);
  }
}
