package dev.holdfast.protocol.state;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Stored;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.SteadyTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// What a [Command.ChangeKeys] does. The leader makes and encrypts keys before they enter the log,
/// because the state machine has neither randomness nor the cluster's secret.
public sealed interface KeyChange {

  /// A change of the signing of one zone.
  interface OfZone {
    DomainName zone();
  }

  /// Only the leader sends it, in its own name. The API has no call for it, so it takes no role.
  interface ByLeader {}

  /// Begins to sign a zone. Signatures, proofs and keys among its records are deleted.
  ///
  /// @param zsk equal to `ksk` where one key has both jobs
  /// @param shared whether another signer goes on answering for the zone, with the keys that the
  ///   zone has among its records and `otherKeys`
  /// @param time from which the first signatures count. The store's time may be too far ahead
  @Stored(1)
  record SignZone(
      DomainName zone,
      SigningPolicy policy,
      SigningKey ksk,
      SigningKey zsk,
      boolean shared,
      List<Dnskey> otherKeys,
      Instant time,
      List<Long> overrides)
      implements KeyChange, OfZone {}

  /// Changes how a zone is signed, and cancels an [UnsignZone] that has not ended.
  ///
  /// @param otherKeys of another signer; none once it no longer answers; absent to keep them
  /// @param time from which the first signatures with another validity count. Without it, the
  ///   validity must stay
  @Stored(2)
  record SetSigning(
      DomainName zone,
      SigningPolicy policy,
      Optional<List<Dnskey>> otherKeys,
      @Since(value = Feature.DS_CHECKS, dispensable = true) List<Long> overrides,
      @Since(Feature.SIGNING_OPTIONS) Optional<Instant> time)
      implements KeyChange, OfZone {}

  /// Begins to replace the key that has the flags of `next`.
  ///
  /// @param compromised whether to wait no longer than the TTLs of the zone's records require. If
  ///   the key is being rolled already, that rollover is shortened and `next` is not used
  @Stored(3)
  record RollKey(
      DomainName zone, SigningKey next, @Since(Feature.MANUAL_KEY_STEPS) boolean compromised)
      implements KeyChange, OfZone {}

  /// @param atOnce without waiting until the parent's DS is gone
  /// @param dsTtl see [SigningPolicy]
  @Stored(4)
  record UnsignZone(
      DomainName zone,
      boolean atOnce,
      @Since(Feature.DS_CHECKS) Optional<Duration> dsTtl,
      @Since(value = Feature.DS_CHECKS, dispensable = true) List<Long> overrides)
      implements KeyChange, OfZone {}

  /// Turns back the rollover of a key, or that of the algorithm.
  @Stored(8)
  @Since(Feature.MANUAL_KEY_STEPS)
  record CancelRollover(DomainName zone, boolean ksk) implements KeyChange, OfZone {}

  /// An operator states what all servers of the parent publish.
  ///
  /// @param key the tag of the key whose DS they have; empty if they have no DS
  /// @param dsTtl see [SigningPolicy]
  @Stored(9)
  @Since(Feature.MANUAL_KEY_STEPS)
  record ConfirmDs(DomainName zone, OptionalInt key, Optional<Duration> dsTtl)
      implements KeyChange, OfZone {}

  /// Begins to replace all keys by keys of another algorithm, or by another number of keys.
  ///
  /// @param zsk equal to `ksk` where one key has both jobs
  @Stored(10)
  @Since(Feature.ALGORITHM_ROLLOVERS)
  record RollAlgorithm(DomainName zone, SigningKey ksk, SigningKey zsk)
      implements KeyChange, OfZone {}

  /// Changes nothing. It puts the export of a zone's private keys into the audit log.
  @Stored(11)
  @Since(Feature.MANUAL_KEY_STEPS)
  record ExportKeys(DomainName zone) implements KeyChange, OfZone {}

  /// Renews the signatures that are due, and takes the steps whose waits have ended.
  ///
  /// @param version of the signing that the other components are about; they are ignored if it has
  ///   another one
  /// @param next keys for those whose lifetimes have ended
  /// @param problem see [dev.holdfast.signing.Signing]
  @Stored(5)
  record AdvanceSigning(
      DomainName zone,
      Instant time,
      SteadyTime steady,
      long version,
      KeySteps.Observation seen,
      List<SigningKey> next,
      String problem)
      implements KeyChange, OfZone, ByLeader {}

  /// Stores keys of a zone encrypted with another secret.
  @Stored(6)
  record EncryptKeys(DomainName zone, List<SigningKey> keys)
      implements KeyChange, OfZone, ByLeader {}

  /// Stores a TSIG key encrypted, or with another secret.
  ///
  /// @param hash of the key: its id may have been given to another one meanwhile
  @Stored(7)
  record EncryptToken(String token, Digest hash, Encrypted key) implements KeyChange, ByLeader {}
}
