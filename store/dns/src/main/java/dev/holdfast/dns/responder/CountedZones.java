package dev.holdfast.dns.responder;

import dev.holdfast.record.DomainName;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Numbers the zones whose replies are counted, in the order of their first queries. A compiled
/// answer carries the number, so counting it needs no lookup.
public final class CountedZones {

  /// This bounds the labels of the metric. A deleted zone keeps its number until the node restarts.
  public static final int MAX = 1000;

  /// The number of all further zones, and of names in no zone.
  public static final int OTHER = MAX;

  private final Map<DomainName, Integer> numbers = new ConcurrentHashMap<>();

  public int number(DomainName apex) {
    Integer known = numbers.get(apex);
    if (known != null) {
      return known;
    }
    return numbers.size() < MAX ? add(apex) : OTHER;
  }

  private synchronized int add(DomainName apex) {
    if (numbers.size() < MAX) {
      numbers.putIfAbsent(apex, numbers.size());
    }
    return numbers.getOrDefault(apex, OTHER);
  }

  public Map<DomainName, Integer> numbers() {
    return Collections.unmodifiableMap(numbers);
  }
}
