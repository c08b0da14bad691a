package dev.holdfast.replica.codec;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import java.nio.ByteBuffer;

/// A checksum of a state that can be updated by each change: the sum of the hashes of all items in
/// the state, lane by lane. Equal states have equal sums, whatever changes led to them, so nodes
/// can compare theirs, and a running sum can be compared with a full count.
///
/// The hash is XXH3 with 128 bits, which fills two lanes, and SHA-256 in formats before
/// [Feature#FAST_STATE_SUMS]. All members are in the same format at the same log index, so they
/// compare like with like during an upgrade too.
///
/// The sum detects accidents, such as a flipped bit or a change that one node applied differently.
/// It does not protect against an attacker with access to a node's memory, who could construct two
/// states of one sum.
///
/// @param items their number: endpoints' contents, plans' contents, audit entries and the like
/// @param octets their total size, each encoded by itself
public record StateSum(long first, long second, long third, long fourth, long items, long octets) {

  /// To be raised whenever the items of a released format are written differently: sums of two
  /// versions cannot be compared.
  public static final int VERSION = 2;

  public static final StateSum ZERO = new StateSum(0, 0, 0, 0, 0, 0);

  /// Computes the sum of `state` from all its items.
  public static StateSum of(State state) {
    return ofItemsThatDiffer(State.EMPTY, state);
  }

  /// The difference to add to the sum of `before` to get that of `after`.
  public static StateSum difference(State before, State after) {
    return haveOneHash(before, after)
        ? ofItemsThatDiffer(before, after)
        : of(after).minus(of(before));
  }

  /// Whether both states use the same hash function. If not, their [#difference] costs as much as
  /// the sums of both.
  public static boolean haveOneHash(State before, State after) {
    return before.has(Feature.FAST_STATE_SUMS) == after.has(Feature.FAST_STATE_SUMS);
  }

  private static StateSum ofItemsThatDiffer(State before, State after) {
    StateSumBuilder summation = new StateSumBuilder(after);
    StateItems.differences(before, after, summation);
    return summation.sum();
  }

  public StateSum plus(StateSum more) {
    return new StateSum(
        first + more.first,
        second + more.second,
        third + more.third,
        fourth + more.fourth,
        items + more.items,
        octets + more.octets);
  }

  public StateSum minus(StateSum less) {
    return new StateSum(
        first - less.first,
        second - less.second,
        third - less.third,
        fourth - less.fourth,
        items - less.items,
        octets - less.octets);
  }

  /// All lanes in one value, to report and to compare.
  public Digest digest() {
    return Digest.ofContent(
        ByteBuffer.allocate(6 * Long.BYTES)
            .putLong(first)
            .putLong(second)
            .putLong(third)
            .putLong(fourth)
            .putLong(items)
            .putLong(octets)
            .array());
  }
}
