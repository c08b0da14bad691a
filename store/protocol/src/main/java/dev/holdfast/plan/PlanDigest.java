package dev.holdfast.plan;

import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.Variant;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/// The digest of a plan's contents: a chain over its endpoints in the order they were staged, so
/// that staging costs what the chunk costs and sealing costs nothing.
///
/// Link by link, `next = SHA-256(previous || name || count || sets)`, where `name` is the
/// uncompressed wire form, and each set is its type (2 octets), TTL (4), number of values (4) and
/// the values, each after its length (4). In a weighted set the topmost bit of the number of values
/// is 1, and each value is followed by its weight (4). The chain starts at 32 zero octets. It does
/// not depend on where the chunks were cut.
///
/// In a set with variants, the second bit from the top of the number of values is 1. Its values are
/// followed by the number of variants (4), and for each variant by its subnets, its locations, and
/// its values as above. Subnets and locations each follow their number (4). A subnet is the length
/// of its address (1), the address and the prefix length (1); a location is its length (1) and its
/// text.
public final class PlanDigest {

  /// The digest of a plan that holds nothing.
  public static final Digest EMPTY = Digest.of(new byte[Digest.OCTETS]);

  private static final int WEIGHTED = 1 << 31;
  private static final int VARIED = 1 << 30;

  /// Octets of a set's type and TTL.
  private static final int SET_OCTETS = 6;

  private final MessageDigest sha = Digest.sha256();
  private byte[] last;

  /// A chain that continues after `previous`. For one thread.
  PlanDigest(Digest previous) {
    this.last = previous.toBytes();
  }

  /// The digest of a plan with digest `previous` to which one more endpoint has been added.
  public static Digest extend(Digest previous, DomainName owner, RecordSets contents) {
    PlanDigest chain = new PlanDigest(previous);
    chain.add(owner, contents);
    return chain.digest();
  }

  void add(DomainName owner, RecordSets contents) {
    List<RecordSet> sets = contents.asList();
    byte[] name = owner.toWire();
    ByteBuffer link =
        ByteBuffer.allocate(Digest.OCTETS + name.length + Integer.BYTES + octets(sets));
    link.put(last).put(name).putInt(sets.size());
    for (RecordSet set : sets) {
      link.putShort((short) set.type().code()).putInt(set.ttlSeconds());
      put(link, set.rdata(), set.weights(), set.hasVariants() ? VARIED : 0);
      if (set.hasVariants()) {
        link.putInt(set.variants().size());
        set.variants().forEach(variant -> put(link, variant));
      }
    }
    last = sha.digest(link.array());
  }

  Digest digest() {
    return Digest.of(last);
  }

  private static void put(ByteBuffer link, List<Rdata> values, List<Integer> weights, int flags) {
    link.putInt(values.size() | flags | (weights.isEmpty() ? 0 : WEIGHTED));
    for (int i = 0; i < values.size(); i++) {
      link.putInt(values.get(i).length()).put(values.get(i).toBytes());
      if (!weights.isEmpty()) {
        link.putInt(weights.get(i));
      }
    }
  }

  private static void put(ByteBuffer link, Variant variant) {
    link.putInt(variant.clients().subnets().size());
    for (Network subnet : variant.clients().subnets()) {
      link.put((byte) subnet.base().length())
          .put(subnet.base().toBytes())
          .put((byte) subnet.prefixBits());
    }
    link.putInt(variant.clients().places().size());
    for (GeoLocation place : variant.clients().places()) {
      link.put((byte) place.code().length()).put(place.code().getBytes(StandardCharsets.US_ASCII));
    }
    put(link, variant.rdata(), variant.weights(), 0);
  }

  private static int octets(List<RecordSet> sets) {
    int octets = 0;
    for (RecordSet set : sets) {
      octets += SET_OCTETS + octets(set.rdata(), set.weights());
      if (set.hasVariants()) {
        octets += Integer.BYTES + set.variants().stream().mapToInt(PlanDigest::octets).sum();
      }
    }
    return octets;
  }

  private static int octets(Variant variant) {
    return 2 * Integer.BYTES
        + variant.clients().subnets().stream().mapToInt(it -> 2 + it.base().length()).sum()
        + variant.clients().places().stream().mapToInt(it -> 1 + it.code().length()).sum()
        + octets(variant.rdata(), variant.weights());
  }

  private static int octets(List<Rdata> values, List<Integer> weights) {
    int octets = Integer.BYTES * (1 + values.size() + weights.size());
    for (Rdata value : values) {
      octets += value.length();
    }
    return octets;
  }
}
