package dev.holdfast.server.config;

import dev.holdfast.dns.textfile.LookalikeBlanks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The effective value of each key. Overridden values are checked too, because an error is one
/// wherever it is written.
final class Values {

  private static final Pattern MEMBER = Pattern.compile("members\\[([0-9]{1,4})]\\..*");
  private static final Origin STANDARD = new Origin.Standard();

  private final Optional<YamlFile> file;
  private final List<Problem> problems;
  private final Path directory;
  private final Map<String, RawValue> holding = new LinkedHashMap<>();
  private final TreeSet<Integer> members = new TreeSet<>();

  /// @param given overridden values first
  private Values(
      Optional<YamlFile> file, List<RawValue> given, Path directory, List<Problem> problems) {
    this.file = file;
    this.directory = directory;
    this.problems = problems;
    given.forEach(this::add);
  }

  /// Merges `sources`, and checks the values and the rules between them.
  ///
  /// @throws InvalidConfigException with all errors, if there are any
  static Values checked(ConfigSources sources) {
    List<Problem> problems = new ArrayList<>();
    Values values = of(sources, problems);
    if (values.complete()) {
      new ConfigRules(values).check();
    }
    if (!problems.isEmpty()) {
      throw new InvalidConfigException(problems);
    }
    return values;
  }

  private static Values of(ConfigSources sources, List<Problem> problems) {
    Path directory = Path.of("").toAbsolutePath();
    YamlFile file = YamlFile.read(sources.file(), problems);
    List<RawValue> given = new ArrayList<>(file.given());
    given.addAll(Variables.read(sources.environment(), directory, problems));
    given.addAll(Flags.read(sources.flags(), directory, problems));
    Values values = new Values(Optional.of(file), given, directory, problems);
    if (values.complete()) {
      values.noteMissing();
    }
    return values;
  }

  /// The values of the variables that begin with `prefix`, without a file. No key is required.
  ///
  /// @throws InvalidConfigException if one of them is wrong
  static Values ofEnvironment(Map<String, String> environment, String prefix) {
    Path directory = Path.of("").toAbsolutePath();
    List<Problem> problems = new ArrayList<>();
    Map<String, String> ours = new TreeMap<>(environment);
    ours.keySet().removeIf(name -> !name.startsWith(prefix));
    List<RawValue> given = Variables.read(ours, directory, problems);
    Values values = new Values(Optional.empty(), given, directory, problems);
    if (!problems.isEmpty()) {
      throw new InvalidConfigException(problems);
    }
    return values;
  }

  /// These values, with those of `other` for the keys that need no restart.
  Values withReloadableOf(Values other) {
    List<RawValue> given =
        Stream.concat(
                holding.values().stream().filter(it -> !it.key().reloadable()),
                other.holding.values().stream().filter(it -> it.key().reloadable()))
            .toList();
    return new Values(file, given, directory, new ArrayList<>());
  }

  /// Whether the file could be read; only then can keys be missing.
  boolean complete() {
    return file.filter(YamlFile::understood).isPresent();
  }

  private Origin placeOf(String path) {
    return file.map(read -> read.placeOf(section(path))).orElse(STANDARD);
  }

  private void add(RawValue value) {
    Matcher member = MEMBER.matcher(value.path());
    if (member.matches()) {
      members.add(Integer.parseInt(member.group(1)));
    }
    holding.put(value.path(), value);
    try {
      value.key().kind().parse(value.text(), value.directory());
    } catch (IllegalArgumentException wrong) {
      problems.add(
          new Problem(
              value.origin(),
              value.path(),
              wrong.getMessage() + LookalikeBlanks.in(value.text()).orElse("")));
    }
  }

  private void noteMissing() {
    paths()
        .filter(at -> at.key().required() && !holding.containsKey(at.path()))
        .forEach(at -> problems.add(new Problem(placeOf(at.path()), at.path(), "is missing")));
  }

  private static String section(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('.')));
  }

  /// A key, and one path that a value of it has.
  private record At(Key<?> key, String path) {}

  /// All values there are to be, in the table's order; those of members one member after another.
  private Stream<At> paths() {
    return Stream.concat(
        Keys.all().stream()
            .filter(key -> !key.name().contains("[]"))
            .map(key -> new At(key, key.name())),
        members.stream()
            .flatMap(place ->
                Keys.all().stream()
                    .filter(key -> key.name().contains("[]"))
                    .map(key -> new At(key, key.at(place)))));
  }

  /// The places of the members that anything is given for.
  TreeSet<Integer> members() {
    return members;
  }

  /// The value of `key`; empty where there is none, or an invalid one.
  <T> Optional<T> find(Key<T> key) {
    return find(key, key.name());
  }

  /// The value of `key` for the member at `place`.
  <T> Optional<T> find(Key<T> key, int place) {
    return find(key, key.at(place));
  }

  private <T> Optional<T> find(Key<T> key, String path) {
    RawValue given = holding.get(path);
    try {
      return given != null
          ? Optional.of(key.kind().parse(given.text(), given.directory()))
          : key.standard().map(text -> key.kind().parse(text, directory));
    } catch (IllegalArgumentException notedBefore) {
      return Optional.empty();
    }
  }

  /// The value of a key that always has one.
  <T> T get(Key<T> key) {
    return find(key).orElseThrow();
  }

  /// The value of such a key for the member at `place`.
  <T> T get(Key<T> key, int place) {
    return find(key, place).orElseThrow();
  }

  /// Whether any source has a value at `path`.
  boolean isGiven(String path) {
    return holding.containsKey(path);
  }

  /// Reports an error of the value at `path`, with its source.
  void problem(String path, String reason) {
    RawValue given = holding.get(path);
    Origin origin = given == null ? placeOf(path) : given.origin();
    problems.add(new Problem(origin, path, reason));
  }

  /// All effective values with their sources.
  List<Setting> settings() {
    return paths().flatMap(at -> setting(at).stream()).toList();
  }

  private Optional<Setting> setting(At at) {
    RawValue given = holding.get(at.path());
    return given == null
        ? at.key().standard().map(text -> new Setting(at.path(), text, STANDARD))
        : Optional.of(new Setting(at.path(), shown(given), given.origin()));
  }

  private static String shown(RawValue given) {
    return given.key().kind().parse(given.text(), given.directory()) instanceof Path path
        ? path.toString()
        : given.text();
  }
}
