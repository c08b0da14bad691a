package dev.holdfast.chaos.answer;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/// Addresses that identify a plan: the last octets hold its generation.
///
/// They are in the networks reserved for benchmarks (RFC 2544) and documentation (RFC 3849), so no
/// real host has them.
public final class PlanAddresses {

  /// The largest generation that fits into two octets.
  public static final long GENERATION_MAX = 0xffff;

  private static final int[] V4_SECOND_OCTETS = {18, 19};
  private static final int[] V6_GROUPS = {1, 2};

  private PlanAddresses() {}

  /// The addresses that a plan gives each of its endpoints.
  public static List<String> of(long generation, Question.Family family) {
    if (generation < 1 || generation > GENERATION_MAX) {
      throw new IllegalArgumentException(
          "generation %d does not fit into an address; use 1 to %d"
              .formatted(generation, GENERATION_MAX));
    }
    long high = generation >> 8;
    long low = generation & 0xff;
    return switch (family) {
      case A ->
          List.of(
              "198." + V4_SECOND_OCTETS[0] + "." + high + "." + low,
              "198." + V4_SECOND_OCTETS[1] + "." + high + "." + low);
      case AAAA ->
          List.of(
              "2001:db8:0:%x::%x".formatted(V6_GROUPS[0], generation),
              "2001:db8:0:%x::%x".formatted(V6_GROUPS[1], generation));
    };
  }

  /// The generation in `address`; empty if no plan can have given it.
  public static OptionalLong generation(InetAddress address) {
    byte[] octets = address.getAddress();
    int last = octets.length - 2;
    long generation = ((octets[last] & 0xffL) << 8) | (octets[last + 1] & 0xffL);
    boolean isOfPlan =
        octets.length == 4
            ? (octets[0] & 0xff) == 198 && Arrays.binarySearch(V4_SECOND_OCTETS, octets[1]) >= 0
            : generation > 0 && isOneOf(of(generation, Question.Family.AAAA), address);
    return generation > 0 && isOfPlan ? OptionalLong.of(generation) : OptionalLong.empty();
  }

  /// What an answer with these addresses, at least one, shows.
  public static Answer answer(Set<InetAddress> addresses) {
    Set<Long> generations = new TreeSet<>();
    for (InetAddress address : addresses) {
      OptionalLong generation = generation(address);
      if (generation.isEmpty()) {
        return new Answer.Unexpected("address " + address.getHostAddress() + ", of no plan");
      }
      generations.add(generation.getAsLong());
    }
    return generations.size() == 1
        ? new Answer.Addresses(generations.iterator().next())
        : new Answer.Unexpected("addresses of plans " + generations + " in one answer");
  }

  private static boolean isOneOf(List<String> addresses, InetAddress address) {
    return addresses.stream().map(InetAddress::ofLiteral).anyMatch(address::equals);
  }
}
