package dev.holdfast.replica.codec;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hasher128;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/// The bytes of one item at a time, written by hand into the same room over and over: a node forms
/// some ten items for each write, only to hash them. For one thread.
///
/// A part of variable length begins with its length, so that different items never have equal
/// bytes. Only [StateSum] uses this form; it is never read back.
final class ItemEncoder {

  private static final int FIRST_BYTES = 1024;
  private static final int MAX_REMEMBERED = 1_000;

  private byte[] bytes = new byte[FIRST_BYTES];
  private ByteBuffer fixed = ByteBuffer.wrap(bytes);
  private int length;
  private final WireOutput scratch = WireOutput.forChecksum();

  private final Map<Record, byte[]> encoded = new IdentityHashMap<>();

  /// Begins the next item.
  ///
  /// @param place distinguishes equal items in different places; 0 where there are none
  ItemEncoder begin(long place) {
    length = 0;
    return number(place);
  }

  ItemEncoder octet(int value) {
    need(1);
    bytes[length++] = (byte) value;
    return this;
  }

  ItemEncoder flag(boolean value) {
    return octet(value ? 1 : 0);
  }

  ItemEncoder count(int value) {
    need(Integer.BYTES);
    fixed.putInt(length, value);
    length += Integer.BYTES;
    return this;
  }

  ItemEncoder number(long value) {
    need(Long.BYTES);
    fixed.putLong(length, value);
    length += Long.BYTES;
    return this;
  }

  ItemEncoder instant(Instant value) {
    return number(value.getEpochSecond()).count(value.getNano());
  }

  ItemEncoder text(String value) {
    return octets(value.getBytes(StandardCharsets.UTF_8));
  }

  ItemEncoder texts(List<String> values) {
    count(values.size());
    values.forEach(this::text);
    return this;
  }

  ItemEncoder digest(Digest value) {
    return octets(value.toBytes());
  }

  /// A record in its stored form.
  ItemEncoder stored(Record value) {
    Codec.encode(value, scratch);
    int size = scratch.length();
    count(size);
    need(size);
    scratch.moveTo(bytes, length);
    length += size;
    return this;
  }

  /// The same for an object that many names share.
  ItemEncoder storedOften(Record value) {
    byte[] known = encoded.get(value);
    if (known != null) {
      return octets(known);
    }
    if (encoded.size() == MAX_REMEMBERED) {
      encoded.clear();
    }
    int start = length + Integer.BYTES;
    stored(value);
    encoded.put(value, Arrays.copyOfRange(bytes, start, length));
    return this;
  }

  ItemEncoder name(DomainName value) {
    int more = value.sortKeyLength();
    count(more);
    need(more);
    value.copySortKeyTo(bytes, length);
    length += more;
    return this;
  }

  ItemEncoder change(Change value) {
    return text(value.author()).text(value.reason()).instant(value.at()).number(value.revision());
  }

  ItemEncoder contents(RecordSets value) {
    if (value.isPacked()) {
      need(value.packedLength());
      value.copyPackedTo(bytes, length);
      length += value.packedLength();
      return this;
    }
    count(value.size());
    for (RecordSet set : value) {
      count(set.type().code()).count(set.ttlSeconds()).count(set.rdata().size());
      set.rdata().forEach(this::rdata);
      // The sign marks a set with variants, so that other sets keep the checksum of earlier
      // formats.
      count(set.hasVariants() ? ~set.weights().size() : set.weights().size());
      set.weights().forEach(this::count);
      if (set.hasVariants()) {
        count(set.variants().size());
        set.variants().forEach(this::storedOften);
      }
    }
    return this;
  }

  void rdata(Rdata value) {
    count(value.length());
    need(value.length());
    value.copyTo(bytes, length);
    length += value.length();
  }

  private ItemEncoder octets(byte[] value) {
    count(value.length);
    need(value.length);
    System.arraycopy(value, 0, bytes, length, value.length);
    length += value.length;
    return this;
  }

  private void need(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
      fixed = ByteBuffer.wrap(bytes);
    }
  }

  int length() {
    return length;
  }

  /// The hash of the item that was written last.
  HashValue128 hash(Hasher128 hasher) {
    return hasher.hashBytesTo128Bits(bytes, 0, length);
  }

  byte[] hash(MessageDigest digest) {
    digest.update(bytes, 0, length);
    return digest.digest();
  }
}
