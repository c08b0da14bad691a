package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/// Response rate limiting (RRL): limits how many similar responses one network receives over UDP.
/// The sender's address of a query may be forged, and without a limit an attacker could use this
/// server to flood that network.
///
/// Each pair of a network and a group of responses has a leaky bucket, which is stored as the time
/// at which it will be empty. Each response moves that time forward. A response that would move it
/// more than a second into the future is over the limit. The buckets are in a hash table of fixed
/// size, where a new bucket simply overwrites the one in its slot.
public final class RateLimit {

  /// One MiB of buckets.
  private static final int BUCKETS = 1 << 17;

  private static final int IPV4_NETWORK_OCTETS = 3;
  private static final int IPV6_NETWORK_OCTETS = 7;

  /// A bucket is one `long`. Its low 42 bits are the time in steps of 64 ns, and the other bits are
  /// a hash of the network and the group.
  private static final int TIME_BITS = 42;

  private static final long TIME_MASK = (1L << TIME_BITS) - 1;
  private static final int STEP_BITS = 6;
  private static final long SECOND = 1_000_000_000L >> STEP_BITS;

  private static final long MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;

  private final long stepsPerResponse;
  private final int slip;
  private final RandomSource random;
  private final LongSupplier nanoTime;
  private final AtomicLongArray buckets;
  private final LongAdder dropped = new LongAdder();
  private final LongAdder truncated = new LongAdder();

  private RateLimit(
      long stepsPerResponse, int slip, RandomSource random, LongSupplier nanoTime, int buckets) {
    this.stepsPerResponse = stepsPerResponse;
    this.slip = slip;
    this.random = random;
    this.nanoTime = nanoTime;
    this.buckets = new AtomicLongArray(buckets);
  }

  /// No limit.
  public static RateLimit none() {
    return new RateLimit(0, 0, RandomSource.RANDOM, System::nanoTime, 0);
  }

  /// @param perSecond how many similar responses one network gets in a second
  /// @param slip of the responses over the limit, one in `slip` is sent truncated, so that a real
  ///   client repeats its query over TCP. With 0, all of them are dropped
  public static RateLimit of(int perSecond, int slip) {
    return of(perSecond, slip, RandomSource.RANDOM, System::nanoTime);
  }

  static RateLimit of(int perSecond, int slip, RandomSource random, LongSupplier nanoTime) {
    return new RateLimit(SECOND / perSecond, slip, random, nanoTime, BUCKETS);
  }

  /// What to do with a response.
  enum Action {
    SEND,
    TRUNCATE,
    DROP
  }

  /// How many responses were dropped.
  public long dropped() {
    return dropped.sum();
  }

  /// How many responses were sent truncated, without their data.
  public long truncated() {
    return truncated.sum();
  }

  boolean isOn() {
    return stepsPerResponse > 0;
  }

  /// The response code for a query over the limit. A client that sent a cookie gets BADCOOKIE, and
  /// repeats its query with the new cookie. Other clients get the TC flag, and repeat it over TCP.
  static Rcode truncatedCode(boolean hasCookies) {
    return hasCookies ? Rcode.BADCOOKIE : Rcode.NOERROR;
  }

  /// Counts a response to `address`, and decides whether it is sent.
  ///
  /// @param group the result of [#group]
  Action check(byte[] address, int group) {
    if (stepsPerResponse == 0 || take(key(address, group))) {
      return Action.SEND;
    }
    if (slip > 0 && random.below(slip) == 0) {
      truncated.increment();
      return Action.TRUNCATE;
    }
    dropped.increment();
    return Action.DROP;
  }

  /// Adds a response to its bucket, and returns false if the bucket is full. Two threads may
  /// overwrite each other's update, which only lets a few more responses through.
  private boolean take(long key) {
    int slot = (int) key & buckets.length() - 1;
    long owner = key & ~TIME_MASK;
    long now = nanoTime.getAsLong() >> STEP_BITS;
    long bucket = buckets.getOpaque(slot);
    long ahead = (bucket - now) & TIME_MASK;
    if ((bucket & ~TIME_MASK) != owner || ahead > SECOND) {
      ahead = 0;
    }
    if (ahead + stepsPerResponse > SECOND) {
      return false;
    }
    buckets.setOpaque(slot, owner | (now + ahead + stepsPerResponse) & TIME_MASK);
    return true;
  }

  private static long key(byte[] address, int group) {
    int octets = address.length == 4 ? IPV4_NETWORK_OCTETS : IPV6_NETWORK_OCTETS;
    long network = octets;
    for (int i = 0; i < octets; i++) {
      network = network << 8 | address[i] & 0xff;
    }
    long mixed = (network * MULTIPLIER ^ group) * MULTIPLIER;
    return (mixed ^ mixed >>> 32) * MULTIPLIER;
  }

  /// Returns a number that is equal for similar responses. Responses are similar if they have the
  /// same code, and concern the same existing name, the same delegation, or any other names of the
  /// same zone. Queries for random names therefore share one limit.
  static int group(Zones zones, DomainName name, Answer answer) {
    boolean referral = answer.answer().isEmpty() && !answer.authoritative();
    DomainName owner;
    if (!zones.contents(name).isEmpty()) {
      owner = name;
    } else if (referral && !answer.authority().isEmpty()) {
      owner = answer.authority().getFirst().owner();
    } else {
      owner = zones.enclosing(name).map(Zone::name).orElse(DomainName.ROOT);
    }
    return 31 * owner.hashCode() + answer.rcode().code();
  }
}
