package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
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
import dev.holdfast.spec.Resources;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;
import util.UniqueString;

/// In every state of `SigningSteps.tla`, the state machine takes the same step for every command
/// and report, and refuses the roll-overs that the specification has no step for.
class SigningEqualityTest {

  private static final DomainName APEX = DomainName.of("example.");

  /// Keys have a TTL of one tick, and signed records of four at most.
  private static final int TICK = 8;

  private static final int RECORD_TTL = 2 * TICK;
  private static final SigningPolicy POLICY = policy(1);

  private Tool tool;
  private String configuration;
  private boolean oneKey;

  private record Node(TLCState spec, State machine, Instant now) {

    Optional<Signing> signing() {
      return machine.zones().find(APEX).orElseThrow().signing();
    }

    int made() {
      return TlcValues.number(variable(spec, "made"));
    }
  }

  @ParameterizedTest
  @CsvSource({"SigningSteps,false,4,2000", "SigningSteps_one_key,true,2,500"})
  void specAndMachineTakeTheSameSteps(String model, boolean oneKey, int keys, int leastStates)
      throws IOException {
    compare(model, oneKey, keys, leastStates);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "SigningSteps_cancel,false,3,100",
    "SigningSteps_cancel_one_key,true,2,100",
    "SigningSteps_confirm,true,1,50",
    "SigningSteps_algorithm,true,3,100",
    "SigningSteps_validity,true,2,100"
  })
  void theyAlsoAgreeOnStepsByHand(String model, boolean oneKey, int keys, int leastStates)
      throws IOException {
    compare(model, oneKey, keys, leastStates);
  }

  private void compare(String model, boolean oneKey, int keys, int leastStates) throws IOException {
    this.configuration = Resources.model(model).orElseThrow();
    this.tool = SpecFolder.load("SigningSteps", model);
    this.oneKey = oneKey;
    Set<String> compared = new HashSet<>();
    Queue<Node> open = new ArrayDeque<>(List.of(start()));
    while (!open.isEmpty()) {
      Node node = open.remove();
      for (Action action : tool.getActions()) {
        StateVec next = tool.getNextStates(action, node.spec());
        if (!next.isEmpty()) {
          Node after = step(node, action, next.elementAt(0));
          String specified = text(variable(after.spec(), "zone"));
          assertThat(text(after)).as(() -> action + " at " + node.spec()).isEqualTo(specified);
          if (compared.add(
              specified + after.made() + TlcValues.field(variable(after.spec(), "zone"), "seen"))) {
            open.add(after);
          }
        } else if (mustBeRefused(action, keys - node.made())) {
          assertThat(apply(node, change(node, action)).reply().outcome())
              .as(() -> action + " at " + node.spec())
              .isInstanceOf(Outcome.Refused.class);
        }
      }
    }
    assertThat(compared).hasSizeGreaterThan(leastStates);
  }

  /// Whether a rule is the reason that the model has no step, and not one of its bounds.
  private boolean mustBeRefused(Action action, int keysLeft) {
    return switch (action.getName().toString()) {
      case "RollKey" -> has("roll") && keysLeft > 0 && (!oneKey || truth(action, "ksk"));
      case "RollAlgorithm" -> has("algorithm") && keysLeft >= (truth(action, "oneKey") ? 1 : 2);
      case "CancelRollover" -> has("cancel");
      case "UnsignAtOnce" -> has("now");
      default -> false;
    };
  }

  private boolean has(String command) {
    return configuration.contains('"' + command + '"');
  }

  /// @param validity 1 or 2, as in the specification
  private static SigningPolicy policy(int validity) {
    Duration never = Duration.ZERO;
    return new SigningPolicy(
        Duration.ofSeconds(8L * TICK * validity), Duration.ZERO, never, never, false, List.of());
  }

  private Node start() {
    Soa soa = new Soa(RECORD_TTL, APEX, APEX, 1, 1, 1, 1);
    RecordSet servers = RecordSet.of(RecordType.NS, RECORD_TTL, Rdata.of(APEX.toWire()));
    Command create = new Command.CreateZone(APEX, soa, Serial.FIRST, RecordSets.of(servers));
    Instant now = Instant.parse("2026-01-02T03:04:05Z");
    State machine = Protocol.apply(State.EMPTY, Request.of("ada", create), now).state();
    return new Node(tool.getInitStates().elementAt(0), machine, now);
  }

  private Node step(Node node, Action action, TLCState next) {
    next.deepNormalize();
    return action.getName().toString().equals("TimePasses")
        ? new Node(next, node.machine(), node.now().plusSeconds(TICK))
        : new Node(next, apply(node, change(node, action)).state(), node.now());
  }

  private static Step apply(Node node, KeyChange change) {
    Request request = Request.of("ada", new Command.ChangeKeys(change));
    return Protocol.apply(node.machine(), request, node.now());
  }

  private KeyChange change(Node node, Action action) {
    SigningKey next = key(Dnskey.KSK, node.made() + 1);
    return switch (action.getName().toString()) {
      case "SignZone" -> {
        SigningKey zsk = oneKey ? next : key(Dnskey.ZSK, node.made() + 2);
        yield new KeyChange.SignZone(
            APEX, POLICY, next, zsk, false, List.of(), node.now(), List.of());
      }
      case "SetSigning" ->
          new KeyChange.SetSigning(
              APEX,
              node.signing().orElseThrow().policy(),
              Optional.empty(),
              List.of(),
              Optional.empty());
      case "SetValidity" ->
          new KeyChange.SetSigning(
              APEX,
              policy(3 - number(variable(node.spec(), "zone"), "validity")),
              Optional.empty(),
              List.of(),
              Optional.of(node.now()));
      case "RollKey" ->
          new KeyChange.RollKey(
              APEX, truth(action, "ksk") ? next : key(Dnskey.ZSK, node.made() + 1), false);
      case "UnsignZone" -> new KeyChange.UnsignZone(APEX, false, Optional.empty(), List.of());
      case "UnsignAtOnce" -> new KeyChange.UnsignZone(APEX, true, Optional.empty(), List.of());
      case "Hurry" ->
          new KeyChange.RollKey(APEX, oneKey ? next : key(Dnskey.ZSK, node.made() + 1), true);
      case "RollAlgorithm" ->
          new KeyChange.RollAlgorithm(
              APEX, next, truth(action, "oneKey") ? next : key(Dnskey.ZSK, node.made() + 2));
      case "CancelRollover" -> new KeyChange.CancelRollover(APEX, truth(action, "ksk"));
      case "ConfirmDs" -> {
        Signing signing = node.signing().orElseThrow();
        yield new KeyChange.ConfirmDs(
            APEX,
            signing.stage().kind() == Stage.Kind.ENDING
                ? OptionalInt.empty()
                : OptionalInt.of(signing.ksk().active().dnskey().tag()),
            Optional.of(TlcValues.number(argument(action, "ttl")))
                .filter(ttl -> ttl > 0)
                .map(ttl -> Duration.ofSeconds((long) ttl * TICK)));
      }
      case "AdvanceSigning" ->
          new KeyChange.AdvanceSigning(
              APEX,
              node.now(),
              new SteadyTime(Instant.EPOCH, node.now()),
              node.signing().orElseThrow().version(),
              new KeySteps.Observation(
                  truth(action, "everywhere"), view(argument(action, "answered"))),
              List.of(),
              "");
      default -> throw new IllegalStateException("no command for " + action);
    };
  }

  private static Optional<ParentView> view(IValue view) {
    Function<String, List<Rdata>> ds =
        field ->
            Arrays.stream(TlcValues.members(TlcValues.field(view, field)))
                .map(number -> key(Dnskey.KSK, TlcValues.number(number)).dnskey().ds(APEX))
                .toList();
    return Optional.of(number(view, "ttl"))
        .filter(ttl -> ttl >= 0)
        .map(ttl -> new ParentView(ds.apply("all"), ds.apply("some"), ttl * TICK));
  }

  private static SigningKey key(int flags, int number) {
    return new SigningKey(Dnskey.of(flags, 15, new byte[] {(byte) number}), new Encrypted("s", ""));
  }

  /// The earlier TTL counts only while the zone is starting.
  private static String text(IValue zone) {
    String stage = TlcValues.name(TlcValues.field(zone, "stage"));
    Function<IValue, String> role =
        it ->
            "%d %d %b %d %d"
                .formatted(
                    number(it, "key"),
                    number(it, "next"),
                    TlcValues.truth(TlcValues.field(it, "switched")),
                    number(it, "age"),
                    number(it, "ttl"));
    IValue second = TlcValues.field(zone, "second");
    return stage.equals("unsigned")
        ? stage
        : List.of(
                stage,
                number(zone, "age"),
                stage.equals("starting") ? number(zone, "earlierTtl") : 0,
                number(zone, "dsTtl"),
                number(zone, "stated"),
                number(zone, "validity"),
                number(zone, "longestValidity"),
                TlcValues.truth(TlcValues.field(zone, "confirmed")),
                "%s %d %d %d"
                    .formatted(
                        TlcValues.name(TlcValues.field(second, "phase")),
                        number(second, "ksk"),
                        number(second, "zsk"),
                        number(second, "age")),
                role.apply(TlcValues.field(zone, "zsk")),
                role.apply(TlcValues.field(zone, "ksk")))
            .toString();
  }

  private String text(Node node) {
    return node.signing()
        .map(signing -> {
          Stage stage = signing.stage();
          return List.of(
                  stage.kind().name().toLowerCase(Locale.ROOT),
                  age(stage.seenAt(), node),
                  stage.kind() == Stage.Kind.STARTING ? stage.earlierTtl().toSeconds() / TICK : 0,
                  signing.parent().map(ParentView::ttlSeconds).orElse(0) / TICK,
                  signing.policy().dsTtl().orElse(Duration.ZERO).toSeconds() / TICK,
                  signing.policy().keyTtlSeconds() / TICK,
                  signing.policy().keysCachedSeconds() / TICK,
                  signing.parent().filter(ParentView::confirmed).isPresent(),
                  signing
                      .algorithmRollover()
                      .map(it ->
                          "%s %d %d %d"
                              .formatted(
                                  it.phase().name().toLowerCase(Locale.ROOT),
                                  number(it.ksk()),
                                  number(it.zsk()),
                                  age(it.seenAt(), node)))
                      .orElse("none 0 0 -1"),
                  text(signing.zsk(), node),
                  text(signing.ksk(), node))
              .toString();
        })
        .orElse("unsigned");
  }

  private String text(KeyRole role, Node node) {
    Optional<KeyRole.Rollover> rollover = role.rollover();
    return "%d %d %b %d %d"
        .formatted(
            number(role.key()),
            rollover.map(it -> number(it.next())).orElse(0),
            rollover.filter(KeyRole.Rollover::switched).isPresent(),
            age(rollover.flatMap(KeyRole.Rollover::seenAt), node),
            rollover.flatMap(KeyRole.Rollover::recordTtl).orElse(Duration.ZERO).toSeconds() / TICK);
  }

  private long age(Optional<Instant> seenAt, Node node) {
    long oldest = has("validity") ? 8 : 4;
    return seenAt
        .map(at -> Math.min(oldest, Duration.between(at, node.now()).toSeconds() / TICK))
        .orElse(-1L);
  }

  private static int number(SigningKey key) {
    return key.dnskey().rdata().octetAt(4);
  }

  private static int number(IValue record, String field) {
    return TlcValues.number(TlcValues.field(record, field));
  }

  private static IValue variable(TLCState state, String name) {
    return state.lookup(UniqueString.uniqueStringOf(name));
  }

  private boolean truth(Action action, String parameter) {
    return TlcValues.truth(argument(action, parameter));
  }

  private IValue argument(Action action, String parameter) {
    Object bound =
        Arrays.stream(tool.getRootModule().getOpDef(action.getName()).getParams())
            .filter(formal -> formal.getName().toString().equals(parameter))
            .map(action.con::lookup)
            .findFirst()
            .orElseThrow();
    return bound instanceof LazyValue lazy
        ? tool.eval(lazy.expr, lazy.con, TLCState.Empty)
        : (IValue) bound;
  }
}
