package dev.holdfast.cli.access;

import dev.holdfast.v1.TsigAlgorithm;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// TSIG algorithms by the names that key files use, such as `hmac-sha256`.
final class TsigAlgorithms implements ITypeConverter<TsigAlgorithm> {

  private static final String PREFIX = "TSIG_ALGORITHM_";

  @Override
  public TsigAlgorithm convert(String text) {
    return Stream.of(TsigAlgorithm.values())
        .filter(algorithm -> isKnown(algorithm) && text(algorithm).equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            new TypeConversionException(
                "'%s' is not one of hmac-sha256, hmac-sha384 and hmac-sha512, or with --import hmac-sha224, hmac-sha1 and hmac-md5"
                    .formatted(text)));
  }

  static boolean isForNewKeys(TsigAlgorithm algorithm) {
    return dev.holdfast.access.TsigAlgorithm.FOR_NEW_KEYS.stream()
        .anyMatch(it -> it.toString().equals(text(algorithm)));
  }

  static String text(TsigAlgorithm algorithm) {
    return algorithm.name().substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The kind of a listed token.
  static String kind(TsigAlgorithm algorithm) {
    return isKnown(algorithm) ? text(algorithm) : "bearer";
  }

  private static boolean isKnown(TsigAlgorithm algorithm) {
    return algorithm != TsigAlgorithm.TSIG_ALGORITHM_UNSPECIFIED
        && algorithm != TsigAlgorithm.UNRECOGNIZED;
  }
}
