package dev.holdfast.replica.heap;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Vote;
import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.Variant;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.ProbeOptions;
import java.util.List;
import java.util.Optional;

/// Bytes of heap that values take in a JVM with compact object headers, as the launcher starts it.
final class HeapSizes {

  /// A key and its value in a table, with their share of its nodes.
  static final int SLOT = 10;

  /// One content of an endpoint without its record sets.
  static final int LIVE = 32;

  /// An endpoint without its contents.
  static final int ENDPOINT = 32;

  /// An endpoint that becomes live and shares its record sets with a plan.
  static final long NEW_ENDPOINT = SLOT + ENDPOINT + LIVE;

  /// One of the smaller things in a state: a remembered reply, an audit entry, a freeze, a report.
  static final int ITEM = 320;

  /// What an answer was selected from, without the definition.
  static final int BASIS = 24;

  private static final int SMALL_OBJECT = 16;
  private static final int STRING = 24;
  private static final int CHECK_RESULT = 96;
  private static final int BALLOT = 96;
  private static final int VOTE = 32;
  private static final int RECORD_SET = 32;
  private static final int POOL = 24;
  private static final int DEFINITION = 200;
  private static final int POOLED_SET = 160;
  private static final int INDEXED_CHECK = 64;
  private static final int INDEXED_NAME = 40;
  private static final int VARIANT = 24;
  private static final int ARRAY_HEADER = 12;
  private static final int REFERENCE = 4;

  private HeapSizes() {}

  static long of(DomainName name) {
    return SMALL_OBJECT + array(name.sortKeyLength());
  }

  static long of(RecordSets contents) {
    long bytes = shell(contents);
    if (!contents.isPacked()) {
      for (RecordSet set : contents) {
        bytes += of(set);
      }
    }
    return bytes;
  }

  /// Contents without their [RecordSet] objects, of which packed contents have none.
  static long shell(RecordSets contents) {
    if (contents.isEmpty()) {
      return 0;
    }
    return contents.isPacked()
        ? packed(contents.packedLength()) + forCapitals(contents)
        : SMALL_OBJECT + list(contents.size());
  }

  /// Packed contents with capitals keep their objects beside the block.
  private static long forCapitals(RecordSets packed) {
    return packed.hasCapitals()
        ? list(packed.size()) + packed.asList().stream().mapToLong(HeapSizes::of).sum()
        : 0;
  }

  static long packed(long length) {
    return SMALL_OBJECT + array(length);
  }

  static long of(RecordSet set) {
    long bytes = RECORD_SET + of(set.rdata(), set.weights());
    return set.hasVariants()
        ? bytes
            + list(set.variants().size())
            + set.variants().stream().mapToLong(HeapSizes::of).sum()
        : bytes;
  }

  /// A record set whose values and conditions belong to a definition, or to the target of an ALIAS.
  static long selected(RecordSet set) {
    long bytes = selected(set.rdata().size(), set.isWeighted());
    for (Variant variant : set.variants()) {
      bytes += selected(variant.rdata().size(), !variant.weights().isEmpty());
    }
    return bytes;
  }

  /// The default rule or one variant of such a record set.
  static long selected(int values, boolean isWeighted) {
    return RECORD_SET
        + list(values)
        + (isWeighted ? list(values) + (long) SMALL_OBJECT * values : 0);
  }

  private static long of(List<Rdata> values, List<Integer> weights) {
    long bytes = list(values.size());
    for (Rdata value : values) {
      bytes += SMALL_OBJECT + array(value.length()) * (value.hasCapitals() ? 2 : 1);
    }
    return weights.isEmpty()
        ? bytes
        : bytes + list(values.size()) + (long) SMALL_OBJECT * values.size();
  }

  private static long of(Variant variant) {
    return VARIANT + of(variant.rdata(), variant.weights()) + of(variant.clients());
  }

  private static long of(Clients clients) {
    long bytes = SMALL_OBJECT + list(clients.subnets().size()) + list(clients.places().size());
    bytes +=
        clients.subnets().stream()
            .mapToLong(it -> 2 * SMALL_OBJECT + array(it.base().length()))
            .sum();
    return bytes + clients.places().stream().mapToLong(it -> SMALL_OBJECT + of(it.code())).sum();
  }

  static long of(Pools pools) {
    long bytes = SMALL_OBJECT + list(pools.inOrder().size());
    for (Pools.Pool pool : pools.inOrder()) {
      bytes += POOL + list(pool.values().size());
      for (Rdata value : pool.values()) {
        bytes += SMALL_OBJECT + array(value.length());
      }
    }
    return bytes;
  }

  private static long of(ProbeOptions options) {
    long bytes = POOLED_SET + of(options.body()) + (long) POOL * options.statuses().size();
    for (ProbeOptions.Header header : options.headers()) {
      bytes += POOL + of(header.name()) + of(header.value());
    }
    for (ProbeOptions.CheckAddress one : options.addresses()) {
      bytes += POOL + of(List.of(one.backend(), one.address()), List.of());
    }
    return bytes;
  }

  /// A definition, with what a node keeps beside the state to find its names.
  static long of(Definition definition) {
    long bytes = DEFINITION;
    for (Alias alias : definition.aliases()) {
      bytes += POOL + INDEXED_CHECK + of(alias.target());
    }
    for (PooledSet set : definition.pooled()) {
      bytes +=
          POOLED_SET
              + of(set.lastResort().rdata(), List.of())
              + of(set.check().host())
              + of(set.check().path())
              + set.check().probe().map(HeapSizes::of).orElse(0L);
      for (PooledSet.Rule rule : set.rules()) {
        bytes += SMALL_OBJECT + list(rule.pools().size()) + of(rule.clients());
      }
      for (int variant = 0; variant <= set.rules().size(); variant++) {
        for (Pool pool : set.poolsOf(variant)) {
          bytes +=
              POOL
                  + of(pool.name())
                  + of(pool.values(), List.of())
                  + (long) (POOL + INDEXED_CHECK) * pool.members().size();
        }
      }
    }
    return bytes;
  }

  /// A backend in the report of a planner, with what a node keeps beside the state to list it.
  static long of(String check, CheckResult result) {
    return result(check) + of(result.problem()) + details(result.pools(), result.found());
  }

  /// A result without its problem and its details.
  static long result(String check) {
    return SLOT + CHECK_RESULT + of(check);
  }

  /// The names of the pools and the looked-up addresses of a result.
  static long details(List<String> pools, Optional<List<Rdata>> found) {
    long bytes = list(pools.size()) + found(found);
    for (String pool : pools) {
      bytes += of(pool);
    }
    return bytes;
  }

  /// The verdicts and votes on one check. A vote has the text of its problem from a result.
  static long of(String check, List<Ballot> ballots) {
    long bytes = SLOT + of(check) + list(ballots.size());
    for (Ballot ballot : ballots) {
      bytes +=
          BALLOT
              + list(ballot.votes().size())
              + of(ballot.verdict().problem())
              + found(ballot.verdict().found());
      for (Vote vote : ballot.votes()) {
        bytes += VOTE + found(vote.found());
      }
    }
    return bytes;
  }

  private static long found(Optional<List<Rdata>> addresses) {
    return addresses.map(it -> of(it, List.of())).orElse(0L);
  }

  /// How much the text of a problem can still grow.
  static long reservationForProblem(String problem) {
    return Math.max(0, STRING + array(Limits.PROBLEM) - of(problem));
  }

  /// A character takes one byte if all of the text is Latin-1, and otherwise two.
  private static long of(String text) {
    int width = text.chars().allMatch(it -> it <= 0xff) ? 1 : 2;
    return text.isEmpty() ? 0 : STRING + array((long) width * text.length());
  }

  /// An endpoint with its slot, without the record sets.
  static long frame(Endpoint endpoint) {
    int past = endpoint.history().size();
    return SLOT
        + ENDPOINT
        + (endpoint.live().definition().isEmpty() ? 0 : INDEXED_NAME)
        + (endpoint.live().definition().hasTargets() ? INDEXED_NAME : 0)
        + (long) LIVE * (1 + past)
        + (past == 0 ? 0 : list(past))
        + (long) SMALL_OBJECT * 2 * endpoint.removals().oldestFirst().size()
        + charges(endpoint.charges());
  }

  /// A deletion has a time, a list and a suffix, and each of its record sets has a digest.
  private static long charges(BudgetCharges charges) {
    return charges.isEmpty()
        ? 0
        : SMALL_OBJECT
            * (1
                + charges.deletions().stream().mapToLong(it -> 6 + 4L * it.missing().size()).sum());
  }

  static long list(int size) {
    return size <= 2 ? SMALL_OBJECT : SMALL_OBJECT + array((long) REFERENCE * size);
  }

  private static long array(long bytes) {
    return (ARRAY_HEADER + bytes + 7) & ~7L;
  }
}
