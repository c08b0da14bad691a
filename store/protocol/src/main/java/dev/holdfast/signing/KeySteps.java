package dev.holdfast.signing;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.AlgorithmRollover.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The timing rules: which step of a zone's signing may be taken when. Each rule has its name from
/// `Signing.tla`.
///
/// @param unknownDsTtl what the TTL of the DS counts as, if nobody has seen or stated it
/// @param outlastsTrust whether signing ends only after resolvers have dropped the keys too. They
///   can validate them in the last moment of a cached DS, and then trust them for their own TTL
public record KeySteps(
    DomainName apex, Signing signing, Duration unknownDsTtl, boolean outlastsTrust) {

  public KeySteps(DomainName apex, Signing signing) {
    this(apex, signing, SigningPolicy.UNKNOWN_DS_TTL, true);
  }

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
    return signing.stage().kind() == Stage.Kind.SIGNED
        && !isBusy
        && signing.algorithmRollover().isEmpty();
  }

  /// Lets new keys sign the records beside the old ones. [#mayRoll] must hold for both keys.
  public Signing rollAlgorithm(SigningKey ksk, SigningKey zsk) {
    return signing.with(
        Optional.of(new AlgorithmRollover(ksk, zsk, Phase.SIGNING, Optional.empty())));
  }

  /// Shortens the rollover of the key that signs the records, which must be under way.
  ///
  /// @param recordTtl the longest TTL that the zone's records have or had
  public Signing hurry(Duration recordTtl) {
    return signing.with(signing.zsk().hurried(recordTtl), signing.ksk());
  }

  /// Whether a shortened rollover has to note the TTLs of the records, because its wait for the old
  /// key's signatures has not begun.
  public boolean needsRecordTtl() {
    return signing
        .zsk()
        .rollover()
        .filter(it -> it.recordTtl().isPresent() && it.switched() && it.seenAt().isEmpty())
        .isPresent();
  }

  /// Turns back the rollover of a key, or that of the algorithm.
  ///
  /// @return empty if there is none, or if its old key is withdrawn already
  public Optional<Signing> cancel(boolean ksk, Instant now) {
    if (signing.algorithmRollover().isPresent()) {
      AlgorithmRollover second = signing.algorithmRollover().get();
      return switch (second.phase()) {
        case SIGNING -> Optional.of(signing.with(Optional.empty()));
        case PUBLISHED -> Optional.of(signing.with(Optional.of(second.in(Phase.WITHDRAWN))));
        case REPLACED -> Optional.of(exchanged(second, now));
        case WITHDRAWN -> Optional.empty();
      };
    }
    boolean ofKsk = ksk || signing.hasOneKey();
    boolean ofZsk = !ksk || signing.hasOneKey();
    KeyRole rolled = ofKsk ? signing.ksk() : signing.zsk();
    return rolled
        .rollover()
        .map(_ ->
            signing.with(
                ofZsk ? signing.zsk().backTo(rolled.key(), now) : signing.zsk(),
                ofKsk ? signing.ksk().backTo(rolled.key(), now) : signing.ksk()));
  }

  /// The signing with the two sets of keys in each other's place.
  private Signing exchanged(AlgorithmRollover second, Instant now) {
    AlgorithmRollover replaced =
        new AlgorithmRollover(
            signing.ksk().key(), signing.zsk().key(), Phase.REPLACED, Optional.empty());
    return signing
        .with(KeyRole.of(second.zsk(), now), KeyRole.of(second.ksk(), now))
        .with(Optional.of(replaced));
  }

  /// Stores an operator's word that all servers of the parent have what the zone asks for.
  public Signing confirm() {
    List<Rdata> ds =
        signing.stage().kind() == Stage.Kind.ENDING
            ? List.of()
            : signing.keysForParent().stream().map(key -> key.ds(apex)).toList();
    return signing.with(new ParentView(ds, ds, 0, true));
  }

  /// Lets a shared zone publish one CDS set for both signers (RFC 8901, section 8), once the parent
  /// has DS records for keys of that set and for no others. Until then, a parent that followed the
  /// set could publish its first DS too early, or delete one that a signer needs.
  public Signing withCommonCds() {
    List<Dnskey> keys = signing.keysForParent();
    Set<Integer> tags = keys.stream().map(Dnskey::tag).collect(Collectors.toSet());
    boolean isSafe =
        keys.size() > 1
            && signing
                .parent()
                .filter(view -> keys.stream().anyMatch(key -> key.isTrusted(apex, view.atAll())))
                .filter(view -> tags.containsAll(Dnskey.tagsIn(view.atSome())))
                .isPresent();
    return signing.with(signing.stage().withCommonCds(isSafe));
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
  public Optional<Signing> advance(Observation reported, Instant now) {
    Observation seen =
        new Observation(
            reported.everywhere(),
            reported.parent().or(() -> signing.parent().filter(ParentView::confirmed)));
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
              current.algorithmRollover().isPresent()
                  ? noted.stepAlgorithm(parentAsked, now)
                  : current.with(
                      hasCome(noted.zskStep(), now) ? step(current.zsk(), now) : current.zsk(),
                      hasCome(noted.kskStep(), now) && (parentAsked || !isSwitched(current.ksk()))
                          ? step(current.ksk(), now)
                          : current.ksk()));
    };
  }

  private Signing stepAlgorithm(boolean parentAsked, Instant now) {
    AlgorithmRollover second = signing.algorithmRollover().orElseThrow();
    if (!hasCome(algorithmStep(), now)) {
      return signing;
    }
    return switch (second.phase()) {
      case SIGNING -> signing.with(Optional.of(second.in(Phase.PUBLISHED)));
      case PUBLISHED -> exchanged(second, now);
      case REPLACED ->
          parentAsked ? signing.with(Optional.of(second.in(Phase.WITHDRAWN))) : signing;
      case WITHDRAWN -> signing.with(Optional.empty());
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
                note(signing.ksk(), isSwitched(signing.ksk()) ? hasNextDs : everywhere, seen, now))
            .with(
                signing
                    .algorithmRollover()
                    .map(it ->
                        it.with(
                            since(
                                it.seenAt(),
                                it.phase() == Phase.REPLACED ? hasNextDs : everywhere,
                                seen,
                                now))));
    return new KeySteps(apex, noted, unknownDsTtl, outlastsTrust);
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

  /// SignaturesFirst, DsGoneFirst, TrustEnds: when the stage may end; empty while its wait has not
  /// begun.
  public Optional<Instant> stageEnd() {
    long trusted = outlastsTrust ? signing.policy().keysCachedSeconds() : 0;
    Stage stage = signing.stage();
    return after(
        stage.seenAt(),
        stage.kind() == Stage.Kind.ENDING ? parentTtl() + trusted : stage.earlierTtl().toSeconds());
  }

  /// KeyFirst, OldSignaturesEnd: when the next step of the zone-signing key may be taken.
  public Optional<Instant> zskStep() {
    long longest = signing.policy().recordsCachedSeconds();
    Optional<Duration> noted = signing.zsk().rollover().flatMap(KeyRole.Rollover::recordTtl);
    return step(signing.zsk(), Math.min(longest, noted.map(Duration::toSeconds).orElse(longest)));
  }

  /// AlgorithmSignsFirst, KeyFirst, OldDsEnds, AlgorithmSignsLast: when the next step of an
  /// algorithm rollover may be taken.
  public Optional<Instant> algorithmStep() {
    return signing
        .algorithmRollover()
        .flatMap(it ->
            after(
                it.seenAt(),
                switch (it.phase()) {
                  case SIGNING -> signing.policy().recordsCachedSeconds();
                  case PUBLISHED, WITHDRAWN -> signing.policy().keysCachedSeconds();
                  case REPLACED -> parentTtl();
                }));
  }

  /// KeyFirst, OldDsEnds: when the next step of the key that the parent knows may be taken.
  public Optional<Instant> kskStep() {
    return step(signing.ksk(), parentTtl());
  }

  private Optional<Instant> step(KeyRole role, long oldKeySeconds) {
    return role.rollover()
        .flatMap(it ->
            after(
                it.seenAt(), it.switched() ? oldKeySeconds : signing.policy().keysCachedSeconds()));
  }

  /// Whether the TTL of the DS has been neither seen nor stated.
  public boolean assumesDsTtl() {
    return seenDsTtl() == 0 && signing.policy().dsTtl().isEmpty() && !unknownDsTtl.isZero();
  }

  private long seenDsTtl() {
    return signing.parent().map(ParentView::ttlSeconds).orElse(0);
  }

  /// UnknownTtlIsLong. It is at least the TTL of the CDS, on which a parent may still act.
  private long parentTtl() {
    Duration stated =
        assumesDsTtl() ? unknownDsTtl : signing.policy().dsTtl().orElse(Duration.ZERO);
    return Math.clamp(
        Math.max(seenDsTtl(), stated.toSeconds()),
        signing.policy().keysCachedSeconds(),
        SigningPolicy.MAX_CACHED.toSeconds());
  }

  private Optional<Instant> after(Optional<Instant> seenAt, long seconds) {
    return seenAt.map(at -> at.plusSeconds(seconds).plus(signing.policy().propagation()));
  }

  /// Whether the next step depends on what the parent publishes.
  public boolean needsParent() {
    return signing.stage().kind() == Stage.Kind.ENDING
        || isSwitched(signing.ksk())
        || signing.algorithmRollover().filter(it -> it.phase() == Phase.REPLACED).isPresent();
  }

  /// Whether a step is under way that some server of the zone or its parent does not have yet.
  public boolean waitsForServers() {
    return switch (signing.stage().kind()) {
      case STARTING, ENDING -> signing.stage().seenAt().isEmpty();
      case SHARED -> false;
      case SIGNED ->
          Stream.of(signing.zsk(), signing.ksk())
                  .flatMap(role -> role.rollover().stream())
                  .anyMatch(rollover -> rollover.seenAt().isEmpty())
              || signing.algorithmRollover().filter(it -> it.seenAt().isEmpty()).isPresent();
    };
  }

  /// Whether the parent has DS records, and none of them for a key that the zone publishes.
  public boolean isRejected() {
    List<Rdata> ds = signing.parent().map(ParentView::atSome).orElse(List.of());
    return !Dnskey.tagsIn(ds).isEmpty()
        && signing.signers(RecordType.DNSKEY, true).stream()
            .noneMatch(key -> key.dnskey().isTrusted(apex, ds));
  }
}
