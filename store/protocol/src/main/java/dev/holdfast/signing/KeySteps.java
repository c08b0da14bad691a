package dev.holdfast.signing;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The timing rules: which step of a zone's signing may be taken when. Each rule has its name from
/// `spec/tla/Signing.tla`.
public record KeySteps(DomainName apex, Signing signing) {

  /// What the leader has found out after the last step.
  ///
  /// @param everywhere whether all nodes and known secondaries answer with that step
  /// @param parent what all of the parent's servers answered after that was checked
  public record Observation(boolean everywhere, Optional<ParentView> parent) {}

  /// Whether a key may be replaced.
  public boolean mayRoll(boolean ksk) {
    boolean isBusy =
        ((ksk || signing.hasOneKey()) && signing.ksk().rollover().isPresent())
            || ((!ksk || signing.hasOneKey()) && signing.zsk().rollover().isPresent());
    return signing.stage().kind() == Stage.Kind.SIGNED && !isBusy;
  }

  /// When the lifetime of a key ends; empty if it has none, or may not be replaced yet.
  public Optional<Instant> nextRollover(boolean ksk) {
    Duration lifetime = ksk ? signing.policy().kskLifetime() : signing.policy().zskLifetime();
    return lifetime.isZero() || !mayRoll(ksk) || (!ksk && signing.hasOneKey())
        ? Optional.empty()
        : Optional.of((ksk ? signing.ksk() : signing.zsk()).since().plus(lifetime));
  }

  /// Publishes `next` beside the key that it replaces. [#mayRoll] must hold.
  public Signing roll(SigningKey next) {
    boolean ksk = next.dnskey().isKsk();
    return signing.with(
        !ksk || signing.hasOneKey()
            ? signing.zsk().with(next, false, Optional.empty())
            : signing.zsk(),
        ksk ? signing.ksk().with(next, false, Optional.empty()) : signing.ksk());
  }

  /// Notes what was seen, and takes the steps whose waits have ended.
  ///
  /// @return empty once the zone is no longer signed
  public Optional<Signing> advance(Observation seen, Instant now) {
    KeySteps noted = noting(seen, now);
    Signing current = noted.signing;
    boolean parentAsked = seen.everywhere() && seen.parent().isPresent();
    return switch (current.stage().kind()) {
      case SHARED -> Optional.of(current);
      case STARTING ->
          Optional.of(hasCome(noted.stageEnd(), now) ? current.with(Stage.SIGNED) : current);
      case ENDING ->
          parentAsked && hasCome(noted.stageEnd(), now) ? Optional.empty() : Optional.of(current);
      case SIGNED ->
          Optional.of(
              current.with(
                  hasCome(noted.zskStep(), now) ? step(current.zsk(), now) : current.zsk(),
                  hasCome(noted.kskStep(), now) && (parentAsked || !isSwitched(current.ksk()))
                      ? step(current.ksk(), now)
                      : current.ksk()));
    };
  }

  private static boolean hasCome(Optional<Instant> moment, Instant now) {
    return moment.isPresent() && !now.isBefore(moment.get());
  }

  private static boolean isSwitched(KeyRole role) {
    return role.rollover().filter(KeyRole.Rollover::switched).isPresent();
  }

  private static KeyRole step(KeyRole role, Instant now) {
    KeyRole.Rollover rollover = role.rollover().orElseThrow();
    return rollover.switched()
        ? KeyRole.of(rollover.next(), now)
        : role.with(rollover.next(), true, Optional.empty());
  }

  /// AllServersFirst, ParentAsked, ParentStays: a wait begins when its step is everywhere, and
  /// again whenever the parent falls back.
  public KeySteps noting(Observation seen, Instant now) {
    Optional<Boolean> everywhere = Optional.of(true).filter(_ -> seen.everywhere());
    Optional<Boolean> hasNoDs = seen.parent().map(view -> view.atSome().isEmpty());
    Optional<Boolean> hasNextDs =
        seen.parent().map(view -> view.knows(apex, signing.ksk().active().dnskey()));
    Stage stage = signing.stage();
    Stage staged =
        switch (stage.kind()) {
          case STARTING -> stage.with(since(stage.seenAt(), everywhere, seen, now));
          case ENDING -> stage.with(since(stage.seenAt(), hasNoDs, seen, now));
          case SIGNED, SHARED -> stage;
        };
    Signing noted =
        seen.parent()
            .map(signing::with)
            .orElse(signing)
            .with(staged)
            .with(
                note(signing.zsk(), everywhere, seen, now),
                note(signing.ksk(), isSwitched(signing.ksk()) ? hasNextDs : everywhere, seen, now));
    return new KeySteps(apex, noted);
  }

  private static KeyRole note(
      KeyRole role, Optional<Boolean> holds, Observation seen, Instant now) {
    return role.rollover()
        .map(it -> role.with(it.next(), it.switched(), since(it.seenAt(), holds, seen, now)))
        .orElse(role);
  }

  /// Since when a condition has held.
  ///
  /// @param holds empty if that is not known
  private static Optional<Instant> since(
      Optional<Instant> before, Optional<Boolean> holds, Observation seen, Instant now) {
    if (holds.isEmpty()) {
      return before;
    }
    return holds.get()
        ? before.or(() -> Optional.of(now).filter(_ -> seen.everywhere()))
        : Optional.empty();
  }

  /// SignaturesFirst, DsGoneFirst: when the stage may end; empty while its wait has not begun.
  public Optional<Instant> stageEnd() {
    Stage stage = signing.stage();
    return after(
        stage.seenAt(),
        stage.kind() == Stage.Kind.ENDING ? parentTtl() : stage.earlierTtl().toSeconds());
  }

  /// KeyFirst, OldSignaturesEnd: when the next step of the zone-signing key may be taken.
  public Optional<Instant> zskStep() {
    return step(signing.zsk(), signing.policy().longestTtlSeconds());
  }

  /// KeyFirst, OldDsEnds: when the next step of the key that the parent knows may be taken.
  public Optional<Instant> kskStep() {
    return step(signing.ksk(), parentTtl());
  }

  private Optional<Instant> step(KeyRole role, long oldKeySeconds) {
    return role.rollover()
        .flatMap(it ->
            after(it.seenAt(), it.switched() ? oldKeySeconds : signing.policy().keyTtlSeconds()));
  }

  /// At least that of the CDS, on which a parent may still act.
  private long parentTtl() {
    long seen = signing.parent().map(ParentView::ttlSeconds).orElse(0);
    return Math.clamp(
        seen, signing.policy().keyTtlSeconds(), SigningPolicy.LONGEST_CACHED.toSeconds());
  }

  private Optional<Instant> after(Optional<Instant> seenAt, long seconds) {
    return seenAt.map(at -> at.plusSeconds(seconds).plus(signing.policy().propagation()));
  }

  /// Whether the next step depends on what the parent publishes.
  public boolean needsParent() {
    return signing.stage().kind() == Stage.Kind.ENDING || isSwitched(signing.ksk());
  }

  /// Whether a step is under way that some server of the zone or its parent does not have yet.
  public boolean waitsForServers() {
    return switch (signing.stage().kind()) {
      case STARTING, ENDING -> signing.stage().seenAt().isEmpty();
      case SHARED -> false;
      case SIGNED ->
          Stream.of(signing.zsk(), signing.ksk())
              .flatMap(role -> role.rollover().stream())
              .anyMatch(rollover -> rollover.seenAt().isEmpty());
    };
  }

  /// Whether the parent has DS records, and none of them for a key that the zone publishes.
  public boolean isRejected() {
    List<Rdata> ds = signing.parent().map(ParentView::atSome).orElse(List.of());
    return !ds.isEmpty()
        && signing.ksk().keys().stream()
            .noneMatch(key -> ds.stream().anyMatch(value -> key.dnskey().matches(apex, value)));
  }
}
