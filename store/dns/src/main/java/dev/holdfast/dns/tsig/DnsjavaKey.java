package dev.holdfast.dns.tsig;

import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import java.time.Clock;
import javax.crypto.spec.SecretKeySpec;
import org.xbill.DNS.Name;
import org.xbill.DNS.TSIG;

/// Converts the store's TSIG keys to dnsjava's.
public final class DnsjavaKey {

  private DnsjavaKey() {}

  /// A key that signs requests.
  public static TSIG of(Token key) {
    return of(key, Name.fromConstantString(key.id() + "."), Clock.systemUTC());
  }

  /// @param name the key's name as a request spells it
  static TSIG of(Token key, Name name, Clock clock) {
    return new TSIG(algorithm(key), name, new SecretKeySpec(key.keyBytes(), "HMAC"), clock);
  }

  static Name algorithm(Token key) {
    return switch (key.tsig().orElse(TsigAlgorithm.HMAC_SHA256)) {
      case HMAC_SHA256 -> TSIG.HMAC_SHA256;
      case HMAC_SHA384 -> TSIG.HMAC_SHA384;
      case HMAC_SHA512 -> TSIG.HMAC_SHA512;
      case HMAC_SHA224 -> TSIG.HMAC_SHA224;
      case HMAC_SHA1 -> TSIG.HMAC_SHA1;
      case HMAC_MD5 -> TSIG.HMAC_MD5;
    };
  }
}
