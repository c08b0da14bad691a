package dev.holdfast.dns.view;

import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// A value for every IP address, which changes only at the borders of some networks. A lookup is a
/// binary search, and allocates nothing.
public final class AddressRanges<T> {
  /// IPv4 addresses come first.
  private static final Comparator<byte[]> ORDER =
      (one, other) ->
          one.length == other.length
              ? Arrays.compareUnsigned(one, other)
              : one.length - other.length;

  private final byte[][] starts;
  private final List<T> values;

  /// The IPv4 addresses among `starts` as numbers, which are much faster to search.
  private final long[] ipv4Starts;

  /// @param value is called with the first address of each range
  public AddressRanges(Collection<Network> networks, Function<Rdata, T> value) {
    SortedSet<byte[]> borders = new TreeSet<>(ORDER);
    borders.add(new byte[4]);
    borders.add(new byte[16]);
    for (Network network : networks) {
      borders.add(network.base().toBytes());
      borders.add(firstAfter(network));
    }
    starts = borders.toArray(byte[][]::new);
    values = borders.stream().map(Rdata::of).map(value).toList();
    ipv4Starts =
        borders.stream().filter(it -> it.length == 4).mapToLong(AddressRanges::number).toArray();
  }

  private static long number(byte[] ipv4) {
    return (ipv4[0] & 0xffL) << 24
        | (ipv4[1] & 0xff) << 16
        | (ipv4[2] & 0xff) << 8
        | ipv4[3] & 0xff;
  }

  /// Adds 1 to the prefix. After the last network, the result wraps around to the first address.
  private static byte[] firstAfter(Network network) {
    byte[] address = network.base().toBytes();
    for (int bit = network.prefixBits() - 1; bit >= 0; bit--) {
      byte mask = (byte) (0x80 >> bit % 8);
      address[bit / 8] ^= mask;
      if ((address[bit / 8] & mask) != 0) {
        break;
      }
    }
    return address;
  }

  /// @param address 4 or 16 octets
  public T at(byte[] address) {
    int found =
        address.length == 4
            ? Arrays.binarySearch(ipv4Starts, number(address))
            : Arrays.binarySearch(starts, address, ORDER);
    return values.get(found >= 0 ? found : -found - 2);
  }
}
