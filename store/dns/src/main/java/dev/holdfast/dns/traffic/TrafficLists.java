package dev.holdfast.dns.traffic;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.RequestReader;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Traffic statistics: counts the zones, names, client networks and response codes of a node's
/// queries, minute by minute.
///
/// Client networks and response codes are counted twice. The counts by zone serve principals who
/// may read only some zones. The counts over all zones also find a client that spreads its queries
/// over thousands of zones.
public final class TrafficLists {
  /// How many minutes are kept besides the current one.
  public static final int MINUTES = 15;

  /// The most entries of one list in the current minute.
  static final int CAPACITY = 1024;

  /// The most names or networks that one list keeps of an earlier minute.
  static final int KEPT = 256;

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int IPV4_PREFIX_BITS = 24;
  private static final int IPV6_PREFIX_BITS = 56;

  /// The TC flag in the third octet of a message.
  private static final int TRUNCATED = 2;

  private final Supplier<Zones> zones;
  private final LongSupplier nanoTime;
  private final long startNanos;
  private final Deque<Minute> earlier = new ArrayDeque<>();
  private CurrentMinute current = new CurrentMinute(0);

  public TrafficLists(Supplier<Zones> zones, LongSupplier nanoTime) {
    this.zones = zones;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
  }

  /// Counts a sample that stands for `weight` queries.
  public void add(DnsExchange exchange, int weight) {
    Optional<DomainName> name =
        exchange.reply() instanceof Reply.Silence
            ? Optional.empty()
            : RequestReader.questionName(exchange.request());
    Optional<DomainName> zone = name.flatMap(zones.get()::enclosing).map(Zone::name);
    byte[] address = exchange.client().address().getAddress();
    Network network =
        Network.around(
            Rdata.of(address), address.length == 4 ? IPV4_PREFIX_BITS : IPV6_PREFIX_BITS);
    String code = code(exchange.reply());
    synchronized (this) {
      advance();
      current.add(zone, name, network, code, weight);
    }
  }

  /// A truncated response of the rate limit has the code NOERROR, even for a name that does not
  /// exist, so it is counted apart.
  private static String code(Reply reply) {
    return switch (reply) {
      case Reply.Message message ->
          (message.octets()[2] & TRUNCATED) != 0 ? "TRUNCATED" : message.rcode().name();
      case Reply.Stream _ -> Rcode.NOERROR.name();
      case Reply.Limited _ -> "DROPPED";
      case Reply.Silence _ -> "IGNORED";
      case Reply.Later _ -> throw new IllegalArgumentException("the reply is not ready");
    };
  }

  private void advance() {
    long number = (nanoTime.getAsLong() - startNanos) / MINUTE_NANOS;
    if (number > current.number) {
      earlier.add(current.end());
      earlier.removeIf(minute -> minute.number() < number - MINUTES);
      current = new CurrentMinute(number);
    }
  }

  /// Selects a part of the traffic.
  ///
  /// @param zones the zones whose totals, client networks and response codes count
  /// @param names the names that are listed
  public record Filter(Predicate<DomainName> zones, Predicate<DomainName> names) {}

  /// Adds up the current minute and the `minutes` before it. The answering threads wait only while
  /// the current minute is copied.
  ///
  /// @param filter empty for all traffic
  public TrafficSummary summary(int minutes, Optional<Filter> filter) {
    List<Minute> selected;
    synchronized (this) {
      advance();
      selected = new ArrayList<>(earlier);
      selected.add(current.copy());
    }
    long first = Math.max(0, selected.getLast().number() - minutes);
    selected.removeIf(minute -> minute.number() < first);
    Predicate<InZone<?>> included =
        key -> filter.isEmpty() || key.zone().filter(filter.get().zones()).isPresent();
    return new TrafficSummary(
        Duration.ofNanos(nanoTime.getAsLong() - startNanos - first * MINUTE_NANOS),
        selected.stream().anyMatch(Minute::estimated),
        filter.isEmpty()
            ? sum(selected, Minute::codes, _ -> true, code -> code)
            : sum(selected, Minute::zoneCodes, included, InZone::subject),
        sum(selected, Minute::zoneCodes, included, InZone::zone),
        sum(selected, Minute::names, filter.map(Filter::names).orElse(_ -> true), name -> name),
        filter.isEmpty()
            ? sum(selected, Minute::networks, _ -> true, network -> network)
            : sum(selected, Minute::zoneNetworks, included, InZone::subject));
  }

  private static <K, G> Map<G, Long> sum(
      List<Minute> minutes,
      Function<Minute, List<Map.Entry<K, Long>>> list,
      Predicate<? super K> included,
      Function<K, G> group) {
    return minutes.stream()
        .flatMap(minute -> list.apply(minute).stream())
        .filter(entry -> included.test(entry.getKey()))
        .collect(
            Collectors.toMap(entry -> group.apply(entry.getKey()), Map.Entry::getValue, Long::sum));
  }

  /// A client network or response code within one zone.
  private record InZone<T>(Optional<DomainName> zone, T subject) {}

  /// @param number counts from the start of the node
  private record Minute(
      long number,
      boolean estimated,
      List<Map.Entry<String, Long>> codes,
      List<Map.Entry<DomainName, Long>> names,
      List<Map.Entry<Network, Long>> networks,
      List<Map.Entry<InZone<String>, Long>> zoneCodes,
      List<Map.Entry<InZone<Network>, Long>> zoneNetworks) {}

  private static final class CurrentMinute {
    private final long number;
    private final FrequentKeys<String> codes = new FrequentKeys<>(CAPACITY);
    private final FrequentKeys<DomainName> names = new FrequentKeys<>(CAPACITY);
    private final FrequentKeys<Network> networks = new FrequentKeys<>(CAPACITY);
    private final FrequentKeys<InZone<String>> zoneCodes = new FrequentKeys<>(CAPACITY);
    private final FrequentKeys<InZone<Network>> zoneNetworks = new FrequentKeys<>(CAPACITY);
    private boolean sampled;

    CurrentMinute(long number) {
      this.number = number;
    }

    void add(
        Optional<DomainName> zone,
        Optional<DomainName> name,
        Network network,
        String code,
        int weight) {
      sampled |= weight > 1;
      codes.add(code, weight);
      name.ifPresent(it -> names.add(it, weight));
      networks.add(network, weight);
      zoneCodes.add(new InZone<>(zone, code), weight);
      zoneNetworks.add(new InZone<>(zone, network), weight);
    }

    Minute end() {
      Stream.of(names, networks, zoneNetworks).forEach(list -> list.shrinkTo(KEPT));
      return copy();
    }

    Minute copy() {
      return new Minute(
          number,
          sampled
              || Stream.of(names, networks, zoneCodes, zoneNetworks)
                  .anyMatch(FrequentKeys::hasLostKeys),
          codes.counts(),
          names.counts(),
          networks.counts(),
          zoneCodes.counts(),
          zoneNetworks.counts());
    }
  }
}
