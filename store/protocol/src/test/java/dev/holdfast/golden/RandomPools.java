package dev.holdfast.golden;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Random lines for a golden script, about names that share some backends and have others of their
/// own.
final class RandomPools {

  static final int NAMES = 5;

  private final Random random;

  RandomPools(long seed) {
    this.random = new Random(seed);
  }

  /// Entries that differ in their own addresses, and now and then in more.
  String files() {
    String common = entry();
    return IntStream.rangeClosed(1, NAMES)
        .mapToObj(name ->
            "n%d.example. %s".formatted(name, varied(common).replace("OWN", "10.0." + name)))
        .collect(Collectors.joining("; "));
  }

  private String varied(String entry) {
    return switch (random.nextInt(16)) {
      case 0 -> entry.replace("A 60", "A 30");
      case 1 -> entry.replace("=3", "=9");
      case 2 -> entry.replace("=up", "");
      case 3 -> entry.replace("fail-open", "keep-last");
      case 4 -> entry + " and TXT 60 text";
      case 5 -> entry + " and AAAA 60 2001:db8::1";
      default -> entry;
    };
  }

  private String entry() {
    return "A 60 %s%s%s policy %s %s"
        .formatted(
            any("OWN.1", "OWN.9", "10.0.0.1"),
            pools(),
            any("", "", " for 10.1.0.0/16" + pools()),
            any("fail-open", "keep-last", "fallback", "fail-closed"),
            any("0%", "50%", "100%"));
  }

  private String pools() {
    return pool() + any("", pool());
  }

  private String pool() {
    return Stream.generate(() -> any("10.0.0.1", "10.0.0.2", "10.0.3.7", "OWN.1", "OWN.2"))
        .limit(1 + random.nextInt(4))
        .distinct()
        .map(it -> it + any("", "", "", "", "=3", "=up", "=down"))
        .collect(Collectors.joining(" ", " pool ", ""));
  }

  /// Results in the form of the line `checks`.
  String results() {
    return Stream.generate(() -> address() + any("=down", "=down", "=unchecked", "=5"))
        .limit(1 + random.nextInt(4))
        .collect(Collectors.joining(" "));
  }

  String command() {
    String name = "n%d.example.".formatted(1 + random.nextInt(NAMES));
    return any(
        "drain %s/32 for 20s%s".formatted(address(), any("", " forced")),
        "set-guards example. " + any("none", "min-addresses=2", "max-removal=34", "velocity=50/1m"),
        "freeze " + name,
        "unfreeze " + name,
        "grant never-empty,min-addresses,max-removal at %s for 30s uses 99 enactors"
            .formatted(name));
  }

  private String address() {
    return any("10.0.0.1", "10.0.0.1", "10.0.0.2", "10.0.3.7", "10.0.2.1", "10.0.4.2");
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
