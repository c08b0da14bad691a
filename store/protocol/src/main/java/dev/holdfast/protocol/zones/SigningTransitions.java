package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.controls.AccessTransitions;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.KnownDs;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.ParentDs;
import dev.holdfast.record.DomainName;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The changes of a zone's keys. No freeze stops them: they change no record of the zone, and its
/// signatures would expire otherwise. The exception is unsigning at once, which changes every
/// answer.
public final class SigningTransitions {

  private final State state;
  private final Zone zone;
  private final Change change;

  private SigningTransitions(State state, Zone zone, Change change) {
    this.state = state;
    this.zone = zone;
    this.change = change;
  }

  public static Transition changeKeys(State state, KeyChange keys, Change change) {
    if (keys instanceof KeyChange.EncryptToken encrypt) {
      return AccessTransitions.encryptToken(state, encrypt);
    }
    DomainName apex = ((KeyChange.OfZone) keys).zone();
    Optional<Zone> zone = state.zones().find(apex);
    if (zone.isEmpty()) {
      return Transition.refused(state, new Refusal.NoSuchZone(apex));
    }
    SigningTransitions transitions = new SigningTransitions(state, zone.get(), change);
    return zone.get()
        .signing()
        .map(signing -> transitions.change(signing, keys))
        .orElseGet(() ->
            keys instanceof KeyChange.SignZone sign
                ? SigningStart.signZone(state, zone.get(), sign, change)
                : transitions.refused(new Refusal.NotSigned(apex)));
  }

  private Transition change(Signing signing, KeyChange keys) {
    return switch (keys) {
      case KeyChange.SignZone _ -> refused(new Refusal.SignedAlready(zone.name()));
      case KeyChange.SetSigning set -> setSigning(signing, set);
      case KeyChange.RollKey roll -> rollKey(signing, roll);
      case KeyChange.RollAlgorithm roll -> rollAlgorithm(signing, roll);
      case KeyChange.CancelRollover cancel -> cancelRollover(signing, cancel.ksk());
      case KeyChange.ConfirmDs confirm -> confirmDs(signing, confirm);
      case KeyChange.ExportKeys _ ->
          Transition.of(state, new Outcome.KeysChanged("private keys exported"));
      case KeyChange.UnsignZone unsign -> unsignZone(signing, unsign);
      case KeyChange.AdvanceSigning advance -> advanceSigning(signing, advance);
      case KeyChange.EncryptKeys encrypt -> store(Optional.of(signing.encryptedAs(encrypt.keys())));
      case KeyChange.EncryptToken _ -> throw new IllegalArgumentException("a token has no zone");
    };
  }

  private Transition setSigning(Signing signing, KeyChange.SetSigning set) {
    SigningPolicy policy = set.policy().after(signing.policy());
    boolean keepsValidity = policy.validity().equals(signing.policy().validity());
    if (!keepsValidity && set.time().isEmpty()) {
      return refused(
          new Refusal.OtherValidity(
              zone.name(), signing.policy().validity().toSeconds(), policy.validity().toSeconds()));
    }
    Stage stage = signing.stage();
    if (set.otherKeys().filter(keys -> !keys.isEmpty()).isPresent()) {
      stage = SigningStart.stage(zone, policy, true, set.otherKeys().get());
    } else if (stage.kind() == Stage.Kind.ENDING
        || (stage.kind() == Stage.Kind.SHARED && set.otherKeys().isPresent())) {
      boolean staysShared = set.otherKeys().isEmpty() && !stage.otherKeys().isEmpty();
      stage = SigningStart.stage(zone, policy, staysShared, stage.otherKeys());
    }
    Signing changed =
        (keepsValidity ? signing.with(policy) : signing.withValidityOf(policy, set.time().get()))
            .with(stage);
    Optional<Refusal> refusal =
        OverrideUse.problem(state, set.overrides())
            .or(() -> SigningStart.unusable(zone.name(), changed))
            .or(() ->
                set.otherKeys()
                    .filter(keys -> !keys.isEmpty())
                    .flatMap(_ -> SigningStart.equalTags(state, zone.name(), changed)));
    if (refusal.isPresent()) {
      return refused(refusal.get());
    }
    boolean staysAlone =
        signing.stage().kind() == Stage.Kind.SHARED && stage.kind() != Stage.Kind.SHARED;
    OverrideUse overrides = OverrideUse.of(state, set.overrides());
    return KnownDs.ofKeys(state.zones(), zone.name(), changed)
        .filter(_ -> staysAlone && state.has(Feature.DS_CHECKS))
        .filter(_ -> !overrides.lift(Guards.SIGNED_ZONE, zone.name()))
        .map(this::refused)
        .orElseGet(() -> using(overrides, store(Optional.of(changed))));
  }

  private static Transition using(OverrideUse overrides, Transition made) {
    return new Transition(overrides.consumed(made.state()), made.outcome(), made.events());
  }

  private KeySteps steps(Signing signing) {
    return ParentDs.steps(state, zone.name(), signing);
  }

  private Transition rollKey(Signing signing, KeyChange.RollKey roll) {
    boolean ksk = roll.next().dnskey().isKsk();
    boolean isUnderWay =
        (ksk && signing.ksk().rollover().isPresent())
            || ((!ksk || signing.hasOneKey()) && signing.zsk().rollover().isPresent());
    if (roll.compromised() && isUnderWay) {
      return store(Optional.of(hurried(signing, ksk)));
    }
    if (!steps(signing).mayRoll(ksk)) {
      return refused(new Refusal.KeyStepUnderWay(zone.name(), signing.stage().kind()));
    }
    Signing rolled = steps(signing).roll(roll.next());
    return storeWithNewKeys(roll.compromised() ? hurried(rolled, ksk) : rolled);
  }

  /// Only the wait for signatures can be shortened. The other waits are for real TTLs in any case.
  private Signing hurried(Signing signing, boolean ksk) {
    return (!ksk || signing.hasOneKey()) && signing.zsk().rollover().isPresent()
        ? steps(signing).hurry(SigningStart.longestCached(zone, signing.policy()))
        : signing;
  }

  private Transition rollAlgorithm(Signing signing, KeyChange.RollAlgorithm roll) {
    KeySteps steps = steps(signing);
    return steps.mayRoll(true) && steps.mayRoll(false)
        ? storeWithNewKeys(steps.rollAlgorithm(roll.ksk(), roll.zsk()))
        : refused(new Refusal.KeyStepUnderWay(zone.name(), signing.stage().kind()));
  }

  private Transition storeWithNewKeys(Signing next) {
    // A zone that has equal tags already must be able to roll one of those keys away.
    return SigningStart.equalTags(state, zone.name(), next)
        .filter(_ -> zone.signing().orElseThrow().repeatedTag().isEmpty())
        .map(this::refused)
        .orElseGet(() -> store(Optional.of(next)));
  }

  /// The DS of the new key may have been published before the CDS asked for it.
  private Transition cancelRollover(Signing signing, boolean ksk) {
    Optional<Signing> back = steps(signing).cancel(ksk, change.at());
    if (back.isEmpty()) {
      return refused(new Refusal.NoRollover(zone.name()));
    }
    return KnownDs.ofKeys(state.zones(), zone.name(), back.get())
        .filter(_ -> KnownDs.ofKeys(state.zones(), zone.name(), signing).isEmpty())
        .map(this::refused)
        .orElseGet(() -> store(back));
  }

  private Transition confirmDs(Signing signing, KeyChange.ConfirmDs confirm) {
    OptionalInt awaited =
        signing.stage().kind() == Stage.Kind.ENDING
            ? OptionalInt.empty()
            : OptionalInt.of(signing.ksk().active().dnskey().tag());
    if (!confirm.key().equals(awaited)) {
      return refused(new Refusal.DsNotAwaited(zone.name(), awaited.stream().boxed().toList()));
    }
    Signing confirmed = steps(signing.with(signing.policy().stating(confirm.dsTtl()))).confirm();
    String step =
        awaited.isPresent()
            ? "DS of key %d confirmed".formatted(awaited.getAsInt())
            : "deletion of the DS confirmed";
    return Transition.of(
        with(state, zone, Optional.of(confirmed), change), new Outcome.KeysChanged(step));
  }

  private Transition unsignZone(Signing signing, KeyChange.UnsignZone unsign) {
    Optional<Refusal> problem = OverrideUse.problem(state, unsign.overrides());
    if (problem.isPresent()) {
      return refused(problem.get());
    }
    if (unsign.atOnce()) {
      return state.has(Feature.DS_CHECKS)
          ? unsignAtOnce(signing, OverrideUse.of(state, unsign.overrides()))
          : unsignUnchecked(signing);
    }
    if (state.has(Feature.SIGNER_MIGRATION) && signing.stage().kind() == Stage.Kind.SHARED) {
      return refused(new Refusal.UnsignsOtherSigner(zone.name()));
    }
    return end(signing.with(signing.policy().stating(unsign.dsTtl())));
  }

  private Transition unsignAtOnce(Signing signing, OverrideUse overrides) {
    DomainName apex = zone.name();
    Optional<Refusal> refusal =
        state
            .freezes()
            .holding(apex, apex)
            .or(() ->
                ParentDs.freeze(state, apex)
                    .filter(_ -> !KnownDs.held(state.zones(), apex).isEmpty()))
            .<Refusal>map(freeze -> new Refusal.Frozen(apex, freeze))
            .or(() ->
                KnownDs.ofUnsigning(state.zones(), apex, signing)
                    .filter(_ -> !overrides.lift(Guards.SIGNED_ZONE, apex)));
    if (refusal.isPresent()) {
      return refused(refusal.get());
    }
    Transition unsigned =
        Transition.of(
            with(state, zone, Optional.empty(), change), new Outcome.KeysChanged("unsigned"));
    return using(overrides, ParentDsWrites.withoutOwn(unsigned, apex, signing, change));
  }

  private Transition end(Signing signing) {
    Stage stage = signing.stage();
    return store(
        Optional.of(
            stage.kind() == Stage.Kind.ENDING
                ? signing
                : signing.with(
                    Stage.of(Stage.Kind.ENDING, stage.otherKeys(), stage.earlierTtl()))));
  }

  private Transition advanceSigning(Signing signing, KeyChange.AdvanceSigning advance) {
    Signing renewed = signing.renewedAt(advance.time());
    if (advance.version() != signing.version()) {
      return store(Optional.of(renewed));
    }
    Signing counted = renewed.countedUntil(change.at(), advance.steady());
    Optional<Signing> next = takeSteps(counted.withProblem(advance.problem()), advance.seen());
    for (SigningKey key : advance.next()) {
      next = next.map(current -> rollIfDue(current, key, change.at()));
    }
    // Time that passes steadily is no change.
    boolean isSame =
        renewed.equals(signing)
            && next.equals(Optional.of(counted))
            && !advance.steady().since().isAfter(signing.countedAt());
    return store(isSame ? Optional.of(signing) : next);
  }

  private Optional<Signing> takeSteps(Signing signing, KeySteps.Observation seen) {
    if (!state.has(Feature.SIGNER_MIGRATION)) {
      return steps(signing).advance(seen, change.at());
    }
    // A follower lifts its freeze for each copy, and the leader may have looked in that moment.
    if (signing.stage().kind() == Stage.Kind.STARTING && ParentDs.isFollowed(state, zone.name())) {
      return steps(signing.with(signing.stage().with(Optional.empty())))
          .advance(new KeySteps.Observation(false, seen.parent()), change.at());
    }
    boolean notesTtl = seen.everywhere() && steps(signing).needsRecordTtl();
    return steps(notesTtl ? hurried(signing, false) : signing)
        .advance(seen, change.at())
        .map(next -> steps(next).withCommonCds());
  }

  private Signing rollIfDue(Signing signing, SigningKey next, Instant now) {
    KeySteps steps = steps(signing);
    return steps.nextRollover(next.dnskey().isKsk()).filter(due -> !now.isBefore(due)).isPresent()
        ? steps.roll(next)
        : signing;
  }

  /// Stores the next signing, and the DS that follows from it in a parent of this store.
  private Transition store(Optional<Signing> next) {
    Outcome outcome = new Outcome.KeysChanged(summary(zone.signing().orElseThrow(), next));
    return ParentDsWrites.write(
        new Transition(with(state, zone, next, change), outcome, List.of()), zone.name(), change);
  }

  /// `state` with another signing of `zone`, and the next serial if that changes any answer.
  static State with(State state, Zone zone, Optional<Signing> wanted, Change change) {
    Optional<Signing> next = wanted.map(it -> zone.signing().map(it::after).orElse(it));
    if (zone.signing().equals(next)) {
      return state;
    }
    boolean sameKeys = zone.signing().flatMap(was -> next.filter(was::hasKeysOf)).isPresent();
    boolean sameAnswers = zone.signing().flatMap(was -> next.filter(was::signsLike)).isPresent();
    ZoneSettings settings =
        next.isEmpty() && state.has(Feature.FORMER_KEYS) ? withFormerKeyTtl(zone) : zone.settings();
    Zone changed =
        zone.with(
            settings.withSigning(
                sameKeys ? next : next.map(it -> it.withVersion(change.revision()))));
    return state.with(state.zones().with(sameAnswers ? changed : changed.nextVersion()));
  }

  /// The settings of `zone`, whose signing ends, with the TTL of its keys.
  private static ZoneSettings withFormerKeyTtl(Zone zone) {
    Duration ttl = Duration.ofSeconds(zone.signing().orElseThrow().policy().keysCachedSeconds());
    return zone.settings()
        .withFormerKeyTtl(Optional.of(SigningStart.coveringFormerKeys(zone, ttl)));
  }

  /// The step for the audit log; empty if there was none.
  private static String summary(Signing before, Optional<Signing> after) {
    if (after.isEmpty()) {
      return "unsigned";
    }
    Signing now = after.get();
    boolean isRoutine =
        now.hasKeysOf(before)
            && now.policy().equals(before.policy())
            && now.keys().equals(before.keys());
    return isRoutine ? "" : summary(now);
  }

  static String summary(Signing signing) {
    return "%s; keys %s; %d signs the records, %d is for the parent"
        .formatted(
            switch (signing.stage().kind()) {
              case STARTING -> "signed, without CDS yet";
              case SIGNED -> "signed";
              case SHARED -> "signed beside another signer";
              case ENDING -> "signed until the DS is gone";
            },
            signing.keys().stream().map(key -> key.dnskey().tag()).toList(),
            signing.zsk().active().dnskey().tag(),
            signing.ksk().active().dnskey().tag());
  }

  /// Logs before [Feature#DS_CHECKS] unsign at once without a check, and delete every DS of the
  /// zone.
  private Transition unsignUnchecked(Signing signing) {
    Transition ending = end(signing);
    State next = ending.state();
    return new Transition(
        with(next, next.zones().find(zone.name()).orElseThrow(), Optional.empty(), change),
        new Outcome.KeysChanged("unsigned"),
        ending.events());
  }

  private Transition refused(Refusal refusal) {
    return Transition.refused(state, refusal);
  }
}
