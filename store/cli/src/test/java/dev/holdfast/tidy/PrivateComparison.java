package dev.holdfast.tidy;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A follower of the state learns what has changed from the package `dev.holdfast.protocol.delta`,
/// and decides on each kind of change. Otherwise a new kind compiles, and leaves the follower
/// stale.
///
/// The rule finds a follower that walks through the differences of two tables by itself, and a
/// switch with a case for all remaining changes. It cannot find a comparison with `==` or `equals`.
record PrivateComparison() implements Rule.PerFile {

  private static final String RULE = "private-comparison";

  /// The module `store/replica` is left out. Its comparisons define stored data and heap estimates,
  /// or write the traces that check the state machine.
  private static final Pattern FOLLOWING = Pattern.compile("store/(dns|server)/src/main/java/.*");

  /// `NameConditions` compares tables that are no part of the state. `ProofChain` compares two
  /// versions of one zone, of which a transfer may have reconstructed one.
  private static final Pattern EXEMPT = Pattern.compile(".*/(NameConditions|ProofChain)\\.java");

  private static final Pattern COMPARISON = Pattern.compile("(\\.|::)differences\\b");
  private static final Pattern REMAINING = Pattern.compile("\\bdefault ->|\\bStateChange \\w+ ->");

  @Override
  public Stream<Finding> breaches(SourceFile file) {
    String path = file.path().toString();
    boolean mustUseDelta = FOLLOWING.matcher(path).matches() && !EXEMPT.matcher(path).matches();
    boolean usesDelta =
        file.isMainJava() && file.text().contains("import dev.holdfast.protocol.delta.");
    return Stream.concat(
        mustUseDelta
            ? file.linesWith(COMPARISON, RULE, "use StateDelta or ZonesDelta")
            : Stream.empty(),
        usesDelta ? file.linesWith(REMAINING, RULE, "name each kind of change") : Stream.empty());
  }
}
