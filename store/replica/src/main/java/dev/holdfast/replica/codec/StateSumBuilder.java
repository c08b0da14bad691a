package dev.holdfast.replica.codec;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hasher128;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;

/// Adds up items to a [StateSum]. For one thread.
final class StateSumBuilder implements StateItems.Sink {

  private static final Hasher128 XXH3 = Hashing.xxh3_128();

  /// Present for a state of an earlier format, whose sum must equal that of an earlier release.
  private final Optional<MessageDigest> sha;

  private long first;
  private long second;
  private long third;
  private long fourth;
  private long items;
  private long bytes;

  /// @param state its format selects the hash function
  StateSumBuilder(State state) {
    sha = state.has(Feature.FAST_STATE_SUMS) ? Optional.empty() : Optional.of(Digest.sha256());
  }

  @Override
  public void item(int sign, ItemEncoder item) {
    if (sha.isPresent()) {
      ByteBuffer lanes = ByteBuffer.wrap(item.hash(sha.get()));
      first += sign * lanes.getLong();
      second += sign * lanes.getLong();
      third += sign * lanes.getLong();
      fourth += sign * lanes.getLong();
    } else {
      HashValue128 hash = item.hash(XXH3);
      first += sign * hash.getMostSignificantBits();
      second += sign * hash.getLeastSignificantBits();
    }
    items += sign;
    bytes += (long) sign * item.length();
  }

  StateSum sum() {
    return new StateSum(first, second, third, fourth, items, bytes);
  }
}
