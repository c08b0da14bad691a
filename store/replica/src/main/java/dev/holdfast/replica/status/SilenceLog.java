package dev.holdfast.replica.status;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs when another member falls silent, and when it answers again: once each time. For one
/// thread.
final class SilenceLog {

  private static final Logger LOG = LoggerFactory.getLogger(SilenceLog.class);

  /// Longer than a pause of a busy machine.
  static final Duration SILENCE = Duration.ofSeconds(5);

  private final Map<String, Long> heard = new TreeMap<>();
  private final Set<String> silent = new TreeSet<>();

  /// @param others the members but this one
  /// @param answering those of them that have just answered
  /// @param nanos now, since some moment
  void update(Set<String> others, Set<String> answering, long nanos) {
    heard.keySet().retainAll(others);
    silent.retainAll(others);
    for (String node : others) {
      long before = heard.computeIfAbsent(node, _ -> nanos);
      Duration since = Duration.ofNanos(nanos - before);
      if (answering.contains(node)) {
        heard.put(node, nanos);
        if (silent.remove(node)) {
          LOG.info("{} answers again, after {} s", node, since.toSeconds());
        }
      } else if (since.compareTo(SILENCE) >= 0 && silent.add(node)) {
        LOG.warn("{} has not answered for {} s", node, since.toSeconds());
      }
    }
  }
}
