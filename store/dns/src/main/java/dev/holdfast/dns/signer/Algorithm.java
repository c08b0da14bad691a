package dev.holdfast.dns.signer;

import java.util.Arrays;
import java.util.Optional;

/// The algorithms that the nodes sign with.
public enum Algorithm {
  RSASHA256(8),
  ECDSAP256SHA256(13),
  ED25519(15);

  private final int number;

  Algorithm(int number) {
    this.number = number;
  }

  /// The algorithm's number in IANA's registry.
  public int number() {
    return number;
  }

  public static Optional<Algorithm> of(int number) {
    return Arrays.stream(values()).filter(it -> it.number == number).findFirst();
  }
}
