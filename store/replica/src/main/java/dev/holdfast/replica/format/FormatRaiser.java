package dev.holdfast.replica.format;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises the format version in use once every member can read a newer one. For one thread.
public final class FormatRaiser {

  private static final Logger LOG = LoggerFactory.getLogger(FormatRaiser.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final String node;
  private final FormatGate gate;
  private final BooleanSupplier leads;
  private final IntFunction<CompletableFuture<?>> append;

  /// @param leads whether this node leads and may append
  /// @param append puts an entry of a version into the log, and completes when it is applied
  public FormatRaiser(
      String node,
      FormatGate gate,
      BooleanSupplier leads,
      IntFunction<CompletableFuture<?>> append) {
    this.node = node;
    this.gate = gate;
    this.leads = leads;
    this.append = append;
  }

  /// Whether the others have to be asked.
  boolean isNeeded() {
    return gate.inUse() < gate.newest() && leads.getAsBoolean();
  }

  /// Whether the newest version is in use, so that nothing is left to raise.
  boolean isDone() {
    return gate.inUse() == gate.newest();
  }

  /// Called repeatedly with the versions that the others reported, while that is needed. Returns
  /// when a newer version is in use, or when that cannot be determined; the next call tries again.
  ///
  /// @param others all members but this one, learners too
  /// @param newest the newest version that each of them knows, of those that answered
  void heard(Set<String> others, Map<String, Integer> newest) {
    Set<String> silent = new TreeSet<>(others);
    silent.removeAll(newest.keySet());
    int known =
        newest.entrySet().stream()
            .filter(reported -> others.contains(reported.getKey()))
            .mapToInt(Map.Entry::getValue)
            .reduce(gate.newest(), Math::min);
    gate.waitFor(silent.isEmpty() ? behind(newest) : unreachableText(silent));
    if (silent.isEmpty() && known > gate.inUse()) {
      LOG.info(
          "Every member knows format version {}; it is used from here on, and {} is not written"
              + " again",
          known,
          gate.inUse());
      append
          .apply(known)
          .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .exceptionally(_ -> null)
          .join();
    }
  }

  private String behind(Map<String, Integer> newest) {
    String those =
        newest.entrySet().stream()
            .filter(reported -> reported.getValue() < gate.newest())
            .map(
                reported -> "%s knows version %d".formatted(reported.getKey(), reported.getValue()))
            .sorted()
            .collect(Collectors.joining(", "));
    return those.isEmpty() ? "it is being raised; try again" : those;
  }

  private String unreachableText(Set<String> silent) {
    return "%s cannot ask %s".formatted(node, String.join(" and ", silent));
  }
}
