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
  record Resolution(Path real, List<Link> links) {}

  private final Map<Path, Resolution> ways = new HashMap<>();

  Path real(Path path) throws IOException {
    return resolution(path).real();
  }

  Resolution resolution(Path path) throws IOException {
    return resolution(path.toAbsolutePath(), 0);
  }

  private Resolution resolution(Path path, int depth) throws IOException {
    Resolution resolution = ways.get(path);
    if (resolution == null) {
      resolution = path.getParent() == null ? new Resolution(path, List.of()) : follow(path, depth);
      ways.put(path, resolution);
    }
    return resolution;
  }

  private Resolution follow(Path path, int depth) throws IOException {
    if (depth > MAX_CHAIN) {
      throw new FileSystemLoopException(path.toString());
    }
    Resolution parent = resolution(path.getParent(), depth);
    Path entry = parent.real().resolve(path.getFileName()).normalize();
    List<Link> links = new ArrayList<>(parent.links());
    Resolution rest;
    if (!entry.equals(path)) {
      rest = resolution(entry, depth);
    } else if (Files.isSymbolicLink(path)) {
      Path target = Files.readSymbolicLink(path);
      links.add(new Link(path, target));
      rest = resolution(path.resolveSibling(target), depth + 1);
    } else {
      return new Resolution(path, parent.links());
    }
    links.addAll(rest.links());
    return new Resolution(rest.real(), links);
  }
}
