package dev.holdfast.dns.server;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.responder.CountedZones;
import dev.holdfast.dns.responder.Transport;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/// Counts the replies of one thread and their times. Only that thread writes it, so counting costs
/// a few nanoseconds; any thread may read it.
public final class ReplyCounts {

  /// The query types that are counted separately. `OTHER` stands for all the rest.
  public enum QueryType {
    A(1),
    NS(2),
    CNAME(5),
    SOA(6),
    PTR(12),
    MX(15),
    TXT(16),
    AAAA(28),
    SRV(33),
    NAPTR(35),
    DS(43),
    DNSKEY(48),
    TLSA(52),
    SVCB(64),
    HTTPS(65),
    IXFR(251),
    AXFR(252),
    ANY(255),
    CAA(257),
    OTHER(0);

    private static final byte[] BY_CODE = new byte[CAA.code + 1];

    static {
      Arrays.fill(BY_CODE, (byte) OTHER.ordinal());
      for (QueryType type : values()) {
        BY_CODE[type.code] = (byte) type.ordinal();
      }
    }

    private final int code;

    QueryType(int code) {
      this.code = code;
    }

    private static int ordinal(int code) {
      return code < BY_CODE.length ? BY_CODE[code] : OTHER.ordinal();
    }
  }

  private static final long[] BOUNDS = {10_000, 100_000, 1_000_000, 10_000_000, 100_000_000};

  /// The upper bounds of the histogram's buckets for response times. One more bucket follows, which
  /// has no upper bound.
  public static final List<Long> TIME_BOUNDS_NANOS = LongStream.of(BOUNDS).boxed().toList();

  private static final int TYPES = QueryType.values().length;
  private static final int RCODES = Rcode.values().length;
  private static final int TIMES = BOUNDS.length + 1;
  private static final int OUTCOMES = Transport.values().length * RCODES;

  private final AtomicLongArray byType = new AtomicLongArray(OUTCOMES * TYPES);
  private final AtomicLongArray byTime = new AtomicLongArray(OUTCOMES * TIMES);
  private final AtomicLongArray nanos = new AtomicLongArray(OUTCOMES);
  private final AtomicLongArray longest = new AtomicLongArray(OUTCOMES);

  private final AtomicLongArray byZone = new AtomicLongArray((CountedZones.OTHER + 1) * RCODES);
  private final CountedZones zones;

  ReplyCounts(CountedZones zones) {
    this.zones = zones;
  }

  public CountedZones zones() {
    return zones;
  }

  /// @param zone its number in [#zones]
  public long repliesInZone(int zone, Rcode rcode) {
    return byZone.getOpaque(zone * RCODES + rcode.ordinal());
  }

  private static int outcome(Transport transport, Rcode rcode) {
    return transport.ordinal() * RCODES + rcode.ordinal();
  }

  /// Counts a reply.
  ///
  /// @param type the number of the query's type
  /// @param time the nanoseconds from reading the request to writing the response
  void add(Transport transport, int zone, int type, Rcode rcode, long time) {
    int outcome = outcome(transport, rcode);
    add(byType, outcome * TYPES + QueryType.ordinal(type), 1);
    add(byTime, outcome * TIMES + timeGroup(time), 1);
    add(nanos, outcome, time);
    add(byZone, zone * RCODES + rcode.ordinal(), 1);
    if (time > longest.getPlain(outcome)) {
      longest.setOpaque(outcome, time);
    }
  }

  private static int timeGroup(long time) {
    int group = 0;
    while (group < BOUNDS.length && time > BOUNDS[group]) {
      group++;
    }
    return group;
  }

  private static void add(AtomicLongArray counts, int index, long amount) {
    counts.setOpaque(index, counts.getPlain(index) + amount);
  }

  public long replies(Transport transport, Rcode rcode, QueryType type) {
    return byType.getOpaque(outcome(transport, rcode) * TYPES + type.ordinal());
  }

  /// The number of replies in one bucket of the histogram; see [#TIME_BOUNDS_NANOS].
  public long replies(Transport transport, Rcode rcode, int timeGroup) {
    return byTime.getOpaque(outcome(transport, rcode) * TIMES + timeGroup);
  }

  /// The sum of all times.
  public long nanos(Transport transport, Rcode rcode) {
    return nanos.getOpaque(outcome(transport, rcode));
  }

  /// Returns the longest response time since the last call. It may miss a reply that is counted
  /// during the call.
  public long takeLongestNanos(Transport transport, Rcode rcode) {
    return longest.getAndSet(outcome(transport, rcode), 0);
  }
}
