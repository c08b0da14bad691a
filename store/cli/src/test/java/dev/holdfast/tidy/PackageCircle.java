package dev.holdfast.tidy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// No package of a module depends on itself through others, so that a reader can learn the packages
/// one after another. Comments may point anywhere.
record PackageCircle(String module) implements Rule {

  private static final String NAME = "package-circle";
  private static final Pattern PACKAGE_OF_CLASS =
      Pattern.compile("(dev\\.holdfast[.a-z0-9]*)\\.[A-Z]");

  @Override
  public Stream<Finding> breaches(SourceTree tree) {
    Path sources = Path.of(module, "src/main/java");
    Search search = new Search();
    for (SourceFile file : tree.files()) {
      if (file.isMainJava() && file.path().startsWith(sources)) {
        search.add(sources.relativize(file.path().getParent()).toString().replace('/', '.'), file);
      }
    }
    if (search.uses.isEmpty()) {
      return Stream.of(new Finding(sources, 1, NAME, "this directory has no packages to check"));
    }
    search.uses.keySet().forEach(search::follow);
    return search.circles.stream();
  }

  private static final class Search {
    /// For each package, the other packages that it uses, each with a file that does so.
    private final Map<String, Map<String, SourceFile>> uses = new TreeMap<>();

    private final Set<String> visited = new HashSet<>();
    private final List<String> path = new ArrayList<>();
    private final List<Finding> circles = new ArrayList<>();

    void add(String own, SourceFile file) {
      Map<String, SourceFile> used = uses.computeIfAbsent(own, _ -> new TreeMap<>());
      String code = file.text().replaceAll("//.*", "");
      PACKAGE_OF_CLASS.matcher(code).results().forEach(match -> used.put(match.group(1), file));
      used.remove(own);
    }

    void follow(String next) {
      if (path.contains(next)) {
        String circle = String.join(" -> ", path.subList(path.indexOf(next), path.size()));
        circles.add(uses.get(path.getLast()).get(next).finding(1, NAME, circle + " -> " + next));
      } else if (uses.containsKey(next) && visited.add(next)) {
        path.add(next);
        uses.get(next).keySet().forEach(this::follow);
        path.removeLast();
      }
    }
  }
}
