package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.Stage;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The changes of a zone's keys. No freeze stops them: they change no record of the zone, and its
/// signatures would expire otherwise.
final class SigningTransitions {

  private final State state;
  private final Zone zone;
  private final Change change;

  private SigningTransitions(State state, Zone zone, Change change) {
    this.state = state;
    this.zone = zone;
    this.change = change;
  }

  static Transition changeKeys(State state, KeyChange keys, Change change) {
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
      case KeyChange.RollKey roll -> rollKey(signing, roll.next());
      case KeyChange.UnsignZone unsign -> unsignZone(signing, unsign.atOnce());
      case KeyChange.AdvanceSigning advance -> advanceSigning(signing, advance);
      case KeyChange.EncryptKeys encrypt -> store(Optional.of(signing.encryptedAs(encrypt.keys())));
      case KeyChange.EncryptToken _ -> throw new IllegalArgumentException("a token has no zone");
    };
  }

  private Transition setSigning(Signing signing, KeyChange.SetSigning set) {
    if (!set.policy().validity().equals(signing.policy().validity())) {
      return refused(
          new Refusal.OtherValidity(
              zone.name(),
              signing.policy().validity().toSeconds(),
              set.policy().validity().toSeconds()));
    }
    Stage stage = signing.stage();
    if (set.otherKeys().filter(keys -> !keys.isEmpty()).isPresent()) {
      stage = SigningStart.stage(zone, set.policy(), true, set.otherKeys().get());
    } else if (stage.kind() == Stage.Kind.ENDING
        || (stage.kind() == Stage.Kind.SHARED && set.otherKeys().isPresent())) {
      boolean staysShared = set.otherKeys().isEmpty() && !stage.otherKeys().isEmpty();
      stage = SigningStart.stage(zone, set.policy(), staysShared, stage.otherKeys());
    }
    Signing changed = signing.with(set.policy()).with(stage);
    return SigningStart.unusable(zone.name(), changed)
        .map(refusal -> Transition.refused(state, refusal))
        .orElseGet(() -> store(Optional.of(changed)));
  }

  private Transition rollKey(Signing signing, SigningKey next) {
    KeySteps steps = new KeySteps(zone.name(), signing);
    if (steps.mayRoll(next.dnskey().isKsk())) {
      return store(Optional.of(steps.roll(next)));
    }
    return refused(new Refusal.KeyStepUnderWay(zone.name(), signing.stage().kind()));
  }

  private Transition unsignZone(Signing signing, boolean atOnce) {
    Stage stage = signing.stage();
    Transition ending =
        store(
            Optional.of(
                stage.kind() == Stage.Kind.ENDING
                    ? signing
                    : signing.with(
                        Stage.of(Stage.Kind.ENDING, stage.otherKeys(), stage.earlierTtl()))));
    if (!atOnce) {
      return ending;
    }
    State next = ending.state();
    return new Transition(
        with(next, next.zones().find(zone.name()).orElseThrow(), Optional.empty(), change),
        new Outcome.KeysChanged("unsigned"),
        ending.events());
  }

  private Transition advanceSigning(Signing signing, KeyChange.AdvanceSigning advance) {
    Signing renewed = signing.renewedAt(advance.time());
    if (advance.version() != signing.version()) {
      return store(Optional.of(renewed));
    }
    Signing counted = renewed.countedUntil(change.at(), advance.steady());
    Optional<Signing> next =
        new KeySteps(zone.name(), counted.withProblem(advance.problem()))
            .advance(advance.seen(), change.at());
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

  private Signing rollIfDue(Signing signing, SigningKey next, Instant now) {
    KeySteps steps = new KeySteps(zone.name(), signing);
    return steps.nextRollover(next.dnskey().isKsk()).filter(due -> !now.isBefore(due)).isPresent()
        ? steps.roll(next)
        : signing;
  }

  /// Stores the next signing, and the DS that follows from it in a parent of this store.
  private Transition store(Optional<Signing> next) {
    Outcome outcome = new Outcome.KeysChanged(summary(zone.signing().orElseThrow(), next));
    return ParentDs.write(
        new Transition(with(state, zone, next, change), outcome, List.of()), zone.name(), change);
  }

  /// `state` with another signing of `zone`, and the next serial if that changes any answer.
  static State with(State state, Zone zone, Optional<Signing> next, Change change) {
    if (zone.signing().equals(next)) {
      return state;
    }
    boolean sameKeys = zone.signing().flatMap(was -> next.filter(was::hasKeysOf)).isPresent();
    boolean sameAnswers = zone.signing().flatMap(was -> next.filter(was::signsLike)).isPresent();
    Zone changed =
        zone.with(
            zone.settings()
                .withSigning(sameKeys ? next : next.map(it -> it.withVersion(change.revision()))));
    return state.with(state.zones().with(sameAnswers ? changed : changed.nextVersion()));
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

  private Transition refused(Refusal refusal) {
    return Transition.refused(state, refusal);
  }
}
