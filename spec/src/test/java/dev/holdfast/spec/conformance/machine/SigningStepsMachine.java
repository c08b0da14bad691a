package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.signing.SteadyTime;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// The state machine in the terms of `SigningSteps.tla`. The public part of key *n* is the octet
/// *n*.
final class SigningStepsMachine implements Counterpart<SigningStepsMachine.World> {
  private static final DomainName APEX = Numbers.APEX;

  /// Keys have a TTL of one tick, and signed records of four at most.
  private static final int TICK_SECONDS = 8;

  private static final int RECORD_TTL_SECONDS = 2 * TICK_SECONDS;
  private static final int NOT_SEEN = -1;

  private final boolean hasOneKey;

  /// The module's `Oldest`, at which ages stop growing.
  private final int oldest;

  /// @param made the number of keys so far
  /// @param refusals the rules that have refused the last command
  record World(Sender store, int made, Set<String> refusals) {
    Zone zone() {
      return store.state().zones().find(APEX).orElseThrow();
    }

    Optional<Signing> signing() {
      return zone().signing();
    }

    SigningKey nextKey(boolean isKsk) {
      return key(isKsk ? Dnskey.KSK : Dnskey.ZSK, made + 1);
    }

    /// The key for the records that is made together with the next key-signing key.
    SigningKey pairedKey(boolean isSame) {
      return isSame ? nextKey(true) : key(Dnskey.ZSK, made + 2);
    }
  }

  SigningStepsMachine(Map<String, Object> constants) {
    hasOneKey = (Boolean) constants.get("OneKey");
    int longestValidity = ((Set<?>) constants.get("Commands")).contains("validity") ? 2 : 1;
    oldest = longestValidity * (Integer) constants.get("LongestTtl");
  }

  @Override
  public World start() {
    Soa soa = new Soa(RECORD_TTL_SECONDS, APEX, APEX, 1, 1, 1, 1);
    RecordSet servers = RecordSet.of(RecordType.NS, RECORD_TTL_SECONDS, Rdata.of(APEX.toWire()));
    Command create = new Command.CreateZone(APEX, soa, Serial.FIRST, RecordSets.of(servers));
    return new World(Sender.EMPTY.with(create), 0, Set.of());
  }

  @Override
  public World after(World before, String action, List<Object> arguments) {
    if (action.equals("TimePasses")) {
      return new World(before.store().later(duration(1)), before.made(), Set.of());
    }
    KeyChange change = change(before, action, arguments);
    Sender.Attempt attempt = before.store().attempt(Sender.ROOT, new Command.ChangeKeys(change));
    int made =
        switch (change) {
          case KeyChange.SignZone sign -> number(sign.zsk());
          case KeyChange.RollAlgorithm roll -> number(roll.zsk());
          default -> before.made() + (action.equals("RollKey") ? 1 : 0);
        };
    return new World(
        attempt.store(), attempt.refusals().isEmpty() ? made : before.made(), attempt.refusals());
  }

  private KeyChange change(World world, String action, List<Object> arguments) {
    Instant now = world.store().now();
    return switch (action) {
      case "SignZone" ->
          new KeyChange.SignZone(
              APEX,
              policy(1),
              world.nextKey(true),
              world.pairedKey(hasOneKey),
              false,
              List.of(),
              now,
              List.of());
      case "SetSigning" -> setting(world.signing().orElseThrow().policy(), Optional.empty());
      case "SetValidity" ->
          setting(policy(3 - validity(world.signing().orElseThrow())), Optional.of(now));
      case "RollKey" ->
          new KeyChange.RollKey(APEX, world.nextKey((Boolean) arguments.getFirst()), false);
      case "Hurry" -> new KeyChange.RollKey(APEX, world.nextKey(hasOneKey), true);
      case "RollAlgorithm" ->
          new KeyChange.RollAlgorithm(
              APEX, world.nextKey(true), world.pairedKey((Boolean) arguments.getFirst()));
      case "CancelRollover" -> new KeyChange.CancelRollover(APEX, (Boolean) arguments.getFirst());
      case "ConfirmDs" -> confirming(world.signing().orElseThrow(), (Integer) arguments.getFirst());
      case "UnsignZone" -> new KeyChange.UnsignZone(APEX, false, Optional.empty(), List.of());
      case "UnsignAtOnce" -> new KeyChange.UnsignZone(APEX, true, Optional.empty(), List.of());
      case "AdvanceSigning" ->
          new KeyChange.AdvanceSigning(
              APEX,
              now,
              new SteadyTime(Instant.EPOCH, now),
              world.signing().orElseThrow().version(),
              new KeySteps.Observation(
                  (Boolean) arguments.getFirst(), view((Map<?, ?>) arguments.get(1))),
              List.of(),
              "");
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private static KeyChange setting(SigningPolicy policy, Optional<Instant> now) {
    return new KeyChange.SetSigning(APEX, policy, Optional.empty(), List.of(), now);
  }

  private static KeyChange confirming(Signing signing, int ttl) {
    return new KeyChange.ConfirmDs(
        APEX,
        signing.stage().kind() == Stage.Kind.ENDING
            ? OptionalInt.empty()
            : OptionalInt.of(signing.ksk().active().dnskey().tag()),
        ttl == 0 ? Optional.empty() : Optional.of(duration(ttl)));
  }

  /// @param validity 1 or 2, as in the specification
  private static SigningPolicy policy(int validity) {
    Duration never = Duration.ZERO;
    return new SigningPolicy(duration(8 * validity), Duration.ZERO, never, never, false, List.of());
  }

  private static int validity(Signing signing) {
    return ticks(signing.policy().keyTtlSeconds());
  }

  private static Optional<ParentView> view(Map<?, ?> view) {
    int ttl = (Integer) view.get("ttl");
    return ttl < 0
        ? Optional.empty()
        : Optional.of(
            new ParentView(ds(view.get("all")), ds(view.get("some")), ttl * TICK_SECONDS));
  }

  private static List<Rdata> ds(Object keys) {
    return Sender.members(keys, Integer.class).stream()
        .map(number -> key(Dnskey.KSK, number).dnskey().ds(APEX))
        .toList();
  }

  private static SigningKey key(int flags, int number) {
    return new SigningKey(Dnskey.of(flags, 15, new byte[] {(byte) number}), new Encrypted("s", ""));
  }

  private static int number(SigningKey key) {
    return key.dnskey().rdata().octetAt(4);
  }

  @Override
  public Optional<Set<String>> refusals(World world) {
    return Optional.of(world.refusals());
  }

  @Override
  public Object compared(World world) {
    return world.signing().map(signing -> zone(signing, world)).orElse("unsigned");
  }

  private Object zone(Signing signing, World world) {
    Instant now = world.store().now();
    Optional<Duration> former = world.zone().settings().formerKeyTtl();
    Stage stage = signing.stage();
    boolean isStarting = stage.kind() == Stage.Kind.STARTING;
    return Map.ofEntries(
        Map.entry("stage", stage.kind().name().toLowerCase(Locale.ROOT)),
        Map.entry("age", age(stage.seenAt(), now)),
        Map.entry("earlierTtl", isStarting ? ticks(stage.earlierTtl().toSeconds()) : 0),
        Map.entry("formerKeyTtl", ticks(former.orElse(Duration.ZERO).toSeconds())),
        Map.entry("dsTtl", ticks(signing.parent().map(ParentView::ttlSeconds).orElse(0))),
        Map.entry("stated", ticks(signing.policy().dsTtl().orElse(Duration.ZERO).toSeconds())),
        Map.entry("validity", validity(signing)),
        Map.entry("longestValidity", ticks(signing.policy().keysCachedSeconds())),
        Map.entry("confirmed", signing.parent().filter(ParentView::confirmed).isPresent()),
        Map.entry("second", second(signing, now)),
        Map.entry("zsk", role(signing.zsk(), now)),
        Map.entry("ksk", role(signing.ksk(), now)));
  }

  private Object second(Signing signing, Instant now) {
    var second = signing.algorithmRollover();
    return Map.of(
        "phase", second.map(it -> it.phase().name().toLowerCase(Locale.ROOT)).orElse("none"),
        "ksk", second.map(it -> number(it.ksk())).orElse(0),
        "zsk", second.map(it -> number(it.zsk())).orElse(0),
        "age", age(second.flatMap(it -> it.seenAt()), now));
  }

  private Object role(KeyRole role, Instant now) {
    Optional<KeyRole.Rollover> rollover = role.rollover();
    Duration ttl = rollover.flatMap(KeyRole.Rollover::recordTtl).orElse(Duration.ZERO);
    return Map.of(
        "key", number(role.key()),
        "next", rollover.map(it -> number(it.next())).orElse(0),
        "switched", rollover.filter(KeyRole.Rollover::switched).isPresent(),
        "age", age(rollover.flatMap(KeyRole.Rollover::seenAt), now),
        "ttl", ticks(ttl.toSeconds()));
  }

  private int age(Optional<Instant> seenAt, Instant now) {
    return seenAt
        .map(at -> Math.min(oldest, ticks(Duration.between(at, now).toSeconds())))
        .orElse(NOT_SEEN);
  }

  private static int ticks(long seconds) {
    return Math.toIntExact(seconds / TICK_SECONDS);
  }

  private static Duration duration(int ticks) {
    return Duration.ofSeconds((long) ticks * TICK_SECONDS);
  }
}
