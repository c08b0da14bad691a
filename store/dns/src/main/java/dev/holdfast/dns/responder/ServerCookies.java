package dev.holdfast.dns.responder;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;

/// Server cookies, which prove that a client receives what is sent to its address (RFC 7873). All
/// servers with the same secret accept each other's cookies (RFC 9018).
public final class ServerCookies {

  public static final int SECRET_OCTETS = SipHash.KEY_OCTETS;

  /// Octets of both cookies, the client's and the server's.
  static final int OCTETS = 24;

  private static final int CLIENT_OCTETS = 8;

  private static final byte VERSION = 1;
  private static final int TIME_OFFSET = 12;
  private static final int HASH_OFFSET = 16;

  private static final int VALID_SECONDS = 3600;
  private static final int RENEWED_AFTER_SECONDS = 1800;
  private static final int CLOCK_DIFFERENCE_SECONDS = 300;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final List<SipHash> secrets;
  private final Clock clock;

  /// @param secrets new cookies are made with the first secret, and cookies of any of them are
  ///   accepted
  public ServerCookies(List<byte[]> secrets, Clock clock) {
    this.secrets = secrets.stream().map(SipHash::new).toList();
    this.clock = clock;
  }

  /// Uses a random secret, which no other server has.
  public static ServerCookies random() {
    byte[] secret = new byte[SECRET_OCTETS];
    new SecureRandom().nextBytes(secret);
    return new ServerCookies(List.of(secret), Clock.systemUTC());
  }

  /// The cookies for a response.
  ///
  /// @param valid whether the client sent a valid server cookie
  record Checked(byte[] cookies, boolean valid) {}

  /// @param sent the content of the query's COOKIE option, whose length was already checked
  /// @param address the client's address in 4 or 16 octets
  Checked check(byte[] sent, byte[] address) {
    byte[] hashed = Arrays.copyOf(sent, HASH_OFFSET + address.length);
    System.arraycopy(address, 0, hashed, HASH_OFFSET, address.length);
    int now = (int) clock.instant().getEpochSecond();
    int age = now - (int) INTS.get(hashed, TIME_OFFSET);
    boolean valid =
        sent.length == OCTETS
            && sent[CLIENT_OCTETS] == VERSION
            && age <= VALID_SECONDS
            && age >= -CLOCK_DIFFERENCE_SECONDS
            && isMadeFrom(hashed, (long) LONGS.get(sent, HASH_OFFSET));
    if (valid && age <= RENEWED_AFTER_SECONDS) {
      return new Checked(sent, true);
    }
    INTS.set(hashed, CLIENT_OCTETS, VERSION << 24);
    INTS.set(hashed, TIME_OFFSET, now);
    byte[] cookies = Arrays.copyOf(hashed, OCTETS);
    LONGS.set(cookies, HASH_OFFSET, secrets.getFirst().hash(hashed));
    return new Checked(cookies, valid);
  }

  private boolean isMadeFrom(byte[] hashed, long hash) {
    for (SipHash secret : secrets) {
      if (secret.hash(hashed) == hash) {
        return true;
      }
    }
    return false;
  }

  /// SipHash-2-4 (Aumasson and Bernstein), the keyed hash of DNS cookies.
  private static final class SipHash {

    static final int KEY_OCTETS = 16;

    private static final VarHandle LONGS =
        MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final long key0;
    private final long key1;

    SipHash(byte[] key) {
      key0 = (long) LONGS.get(key, 0);
      key1 = (long) LONGS.get(key, Long.BYTES);
    }

    /// The hash, whose octets are in little-endian order.
    long hash(byte[] octets) {
      long v0 = key0 ^ 0x736f_6d65_7073_6575L;
      long v1 = key1 ^ 0x646f_7261_6e64_6f6dL;
      long v2 = key0 ^ 0x6c79_6765_6e65_7261L;
      long v3 = key1 ^ 0x7465_6462_7974_6573L;
      int blocks = octets.length / Long.BYTES;
      // The loop hashes the whole blocks and the last block with two rounds each. Its two further
      // passes have no input, and are the four rounds of the finalization.
      for (int i = 0; i <= blocks + 2; i++) {
        long block = 0;
        if (i < blocks) {
          block = (long) LONGS.get(octets, i * Long.BYTES);
        } else if (i == blocks) {
          block = lastBlock(octets);
        } else if (i == blocks + 1) {
          v2 ^= 0xff;
        }
        v3 ^= block;
        for (int round = 0; round < 2; round++) {
          v0 += v1;
          v1 = Long.rotateLeft(v1, 13) ^ v0;
          v0 = Long.rotateLeft(v0, 32);
          v2 += v3;
          v3 = Long.rotateLeft(v3, 16) ^ v2;
          v0 += v3;
          v3 = Long.rotateLeft(v3, 21) ^ v0;
          v2 += v1;
          v1 = Long.rotateLeft(v1, 17) ^ v2;
          v2 = Long.rotateLeft(v2, 32);
        }
        v0 ^= block;
      }
      return v0 ^ v1 ^ v2 ^ v3;
    }

    /// The octets after the last whole block, and the length.
    private static long lastBlock(byte[] octets) {
      long block = (long) octets.length << 56;
      for (int at = octets.length & -Long.BYTES; at < octets.length; at++) {
        block |= (octets[at] & 0xffL) << 8 * (at & 7);
      }
      return block;
    }
  }
}
