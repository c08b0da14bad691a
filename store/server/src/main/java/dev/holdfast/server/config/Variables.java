package dev.holdfast.server.config;

import dev.holdfast.dns.textfile.NearestKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the environment: the variable of a key is `HOLDFAST_` and the key in upper case with `_`
/// between words, so `HOLDFAST_DNS_THREADS` for `dns.threads` and `HOLDFAST_MEMBERS_0_GRPC` for
/// `members[0].grpc`. An empty variable is ignored.
///
/// An unknown variable that looks like a key is an error, because its setting would be lost without
/// notice.
final class Variables {

  /// Variables that Kubernetes sets in every container for a service named `holdfast`.
  private static final Pattern KUBERNETES =
      Pattern.compile(".*_SERVICE_HOST|.*_SERVICE_PORT(_.*)?|.*_PORT(_[0-9]+_(TCP|UDP|SCTP).*)?");

  /// Images and deployment tools set variables such as `HOLDFAST_APP_VERSION`, which resemble the
  /// key `dns.version` by chance.
  private static final Pattern VERSION = Pattern.compile("HOLDFAST_(?!DNS_).*VERSION");

  /// Variables of the other commands and of the launcher. An operator's shell has them set, and
  /// they are no mistakes however much they resemble a key.
  private static final Set<String> OF_COMMANDS =
      Set.of(
          "HOLDFAST_CALLER",
          "HOLDFAST_CA_FILE",
          "HOLDFAST_CERT_FILE",
          "HOLDFAST_INVOKED",
          "HOLDFAST_JAVA_OPTIONS",
          "HOLDFAST_JDKS_UNDER",
          "HOLDFAST_KEY_FILE",
          "HOLDFAST_SERVERS",
          "HOLDFAST_SPEC",
          "HOLDFAST_TOKEN_FILE");

  private static final Pattern PLACE = Pattern.compile("_([0-9]+)_");

  private Variables() {}

  static List<RawValue> read(
      Map<String, String> environment, Path directory, List<Problem> problems) {
    List<RawValue> given = new ArrayList<>();
    new TreeMap<>(environment)
        .tailMap(Key.PREFIX)
        .forEach((name, text) -> {
          if (!name.startsWith(Key.PREFIX) || text.isEmpty()) {
            return;
          }
          Origin origin = new Origin.Variable(name);
          Optional<Key<?>> key = find(name);
          if (key.isPresent()) {
            given.add(new RawValue(key.get(), path(key.get(), name), text, origin, directory));
          } else {
            unknown(name).ifPresent(reason -> problems.add(new Problem(origin, "", reason)));
          }
        });
    return given;
  }

  private static Optional<Key<?>> find(String name) {
    return Keys.all().stream().filter(key -> isOf(key, name)).findFirst();
  }

  private static boolean isOf(Key<?> key, String name) {
    return Key.variable(path(key, name)).equals(name);
  }

  /// The path of the key's value that a variable of this name would give.
  private static String path(Key<?> key, String name) {
    Matcher place = PLACE.matcher(name);
    return place.find() ? key.name().replace("[]", "[" + place.group(1) + "]") : key.name();
  }

  /// The error of a variable that is an unknown key; empty for variables of others.
  private static Optional<String> unknown(String name) {
    if (OF_COMMANDS.contains(name)
        || KUBERNETES.matcher(name).matches()
        || VERSION.matcher(name).matches()) {
      return Optional.empty();
    }
    List<String> known =
        Keys.all().stream().map(key -> tail(Key.variable(path(key, name)))).toList();
    Optional<String> nearest = NearestKey.of(tail(name), known).map(Key.PREFIX::concat);
    return nearest
        .map("does not match a configuration key; did you mean %s?"::formatted)
        .or(() ->
            section(name)
                .map(
                    "does not match a key in the section %s; 'holdfast config keys' lists them"
                        ::formatted));
  }

  /// A variable's name without the common prefix, which would make all names look similar.
  private static String tail(String name) {
    return name.substring(Key.PREFIX.length());
  }

  private static Optional<String> section(String name) {
    return Keys.wordsIn("").stream()
        .filter(word -> Keys.find(word).isEmpty())
        .filter(word -> name.startsWith(Key.variable(word) + "_"))
        .findFirst();
  }
}
