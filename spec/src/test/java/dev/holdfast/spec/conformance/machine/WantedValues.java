package dev.holdfast.spec.conformance.machine;

import static dev.holdfast.wanted.FailurePolicy.Action.FAIL_CLOSED;
import static dev.holdfast.wanted.FailurePolicy.Action.FAIL_OPEN;
import static dev.holdfast.wanted.FailurePolicy.Action.FALLBACK;
import static dev.holdfast.wanted.FailurePolicy.Action.KEEP_LAST;
import static java.util.Map.entry;

import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The names, definitions and facts of the modules in `tla/wanted` as values of the state machine.
final class WantedValues {
  static final DomainName OTHER_ZONE = DomainName.of("elsewhere.test.");
  static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 443, "", "");
  static final String NONE = "none";
  static final String STATIC = "static";

  private static final String KEPT = "kept";
  static final int STATIC_ADDRESS = 5;
  private static final Clients EUROPE =
      new Clients(List.of(Network.of("198.51.100.0/24")), List.of());
  private static final PooledSet.Rule FOR_EUROPE = new PooledSet.Rule(EUROPE, List.of(pool(3)));
  private static final Pool WEIGHTED =
      new Pool("weighted", List.of(member(1, 40), member(2, 30), member(3, 30)));

  /// The operator `Definitions` of `Selection.tla`, and the first pool of `Repairs.tla`.
  private static final Map<String, Definition> DEFINITIONS =
      Map.ofEntries(
          entry("usual", pooled(FAIL_OPEN, List.of(pool(1, 2), pool(3)))),
          entry("weighted", pooled(FAIL_OPEN, List.of(WEIGHTED, pool(4)))),
          entry("pair", pooled(FAIL_OPEN, List.of(pool(1, 2)))),
          entry("wide", pooled(FAIL_OPEN, List.of(pool(1, 2, 3)))),
          entry("narrow", pooled(FAIL_OPEN, List.of(pool(2, 3)))),
          entry("moved", pooled(FAIL_OPEN, List.of(pool(4)))),
          entry("one spare", pooled(FAIL_OPEN, List.of(pool(1, 2, 3), pool(4)))),
          entry("two spares", pooled(FAIL_OPEN, List.of(pool(1), pool(2, 3)))),
          entry("regions", pooled(FAIL_OPEN, List.of(pool(1, 2)), FOR_EUROPE)),
          entry("keep-last", pooled(KEEP_LAST, List.of(pool(1, 2), pool(3)))),
          entry("keep-last wide", pooled(KEEP_LAST, List.of(pool(1, 2, 3)))),
          entry("keep-last regions", pooled(KEEP_LAST, List.of(pool(1, 2)), FOR_EUROPE)),
          entry("fallback", pooled(staticSet("A"), FALLBACK, List.of(pool(1, 2), pool(3)))),
          entry("closed", pooled(staticSet("A"), FAIL_CLOSED, List.of(pool(3)))),
          entry("closed wide", pooled(FAIL_CLOSED, List.of(pool(1, 2, 3)))),
          entry("closed regions", pooled(FAIL_CLOSED, List.of(pool(1, 2)), FOR_EUROPE)),
          entry(
              "alias",
              new Definition(
                  List.of(), List.of(new Alias(RecordType.A, Sender.TTL_SECONDS, owner("a"))))));

  /// What the files want at one name.
  record Entry(String definition, String text) {
    Entry with(String value) {
      return DEFINITIONS.containsKey(value) ? new Entry(value, text) : new Entry(definition, value);
    }

    Command.Desired at(String name) {
      Definition defined = DEFINITIONS.get(definition);
      RecordSets contents = name.equals("apex") ? InitialState.APEX_CONTENTS : RecordSets.NONE;
      for (PooledSet set : defined.pooled()) {
        contents = contents.with(set.whole());
      }
      if (!text.equals(NONE) && !text.equals(KEPT)) {
        contents = contents.with(textSet(text));
      }
      List<RecordType> kept = text.equals(KEPT) ? List.of(RecordType.TXT) : List.of();
      return new Command.Desired(owner(name), contents, new Intent(defined, kept, false));
    }
  }

  private WantedValues() {}

  static DomainName owner(String name) {
    return switch (name) {
      case "apex" -> Numbers.APEX;
      case "alias" -> DomainName.of("alias." + OTHER_ZONE);
      default -> Numbers.owner(name);
    };
  }

  static Definition definition(String name) {
    return name.equals(NONE) ? Definition.NONE : DEFINITIONS.get(name);
  }

  /// The entry of a plan for a name that has nothing but this definition.
  static Command.Desired desired(DomainName owner, Definition definition) {
    RecordSets contents = RecordSets.NONE;
    for (PooledSet set : definition.pooled()) {
      contents = contents.with(set.whole());
    }
    return new Command.Desired(owner, contents, new Intent(definition, List.of(), false));
  }

  /// The origin of a planner's plan from these files.
  static PlanOrigin origin(Object files) {
    FilesVersion version = new FilesVersion(files.toString().hashCode(), 1);
    return new PlanOrigin(PlanOrigin.Source.FILES, "planner", version, false, true);
  }

  static String check(int address) {
    return CHECK.at(Sender.value(address)).key();
  }

  /// The store after a report on each of these addresses. Each has a planner of its own, so that
  /// reports can expire one by one.
  static Sender reporting(Sender before, Map<Integer, Boolean> isUp) {
    Sender sender = before;
    for (int address : isUp.keySet()) {
      Backend result = new Backend(check(address), isUp.get(address) ? "" : "timeout", List.of());
      sender = sender.with(new Command.ReportBackends("planner-" + address, List.of(result)));
    }
    return sender;
  }

  /// The command that gives an address a drain of this strength; 0 ends its drain.
  static Command drain(State state, int address, int strength) {
    Fact.Drained drained = Fact.Drained.values()[strength];
    return drained == Fact.Drained.NO
        ? new Command.Undrain(state.drains().holding(Sender.value(address)).getFirst().id())
        : new Command.Drain(
            List.of(Network.of("192.0.2.%d/32".formatted(address))),
            List.of(Scope.STORE),
            Optional.empty(),
            drained == Fact.Drained.FORCED);
  }

  /// An index that has followed these states of the store, as on a node.
  static AnswerIndex index(List<Sender> states) {
    AnswerIndex index = new AnswerIndex();
    states.forEach(it -> index.moveTo(it.state(), it.now()));
    return index;
  }

  static Set<Integer> members(String definition) {
    return Sender.numbers(DEFINITIONS.get(definition).addresses());
  }

  static RecordSet staticSet(String type) {
    return type.equals("TXT")
        ? textSet(STATIC)
        : new RecordSet(RecordType.A, Sender.TTL_SECONDS, Sender.values(List.of(STATIC_ADDRESS)));
  }

  static Map<String, String> inSpec(Wanted wanted) {
    String definition =
        DEFINITIONS.keySet().stream()
            .filter(it -> DEFINITIONS.get(it).equals(wanted.definition()))
            .findAny()
            .orElse(wanted.has(RecordType.A) ? STATIC : NONE);
    String text =
        wanted
            .contents()
            .find(RecordType.TXT)
            .map(set ->
                new String(set.rdata().getFirst().toBytes(), StandardCharsets.US_ASCII)
                    .substring(1))
            .orElse(NONE);
    return Map.of("A", definition, "TXT", text);
  }

  /// The addresses of each client.
  static Map<String, Set<Integer>> answer(RecordSets contents) {
    List<Set<Integer>> parts =
        contents
            .find(RecordType.A)
            .map(set -> set.split().stream().map(part -> Sender.numbers(part.rdata())).toList())
            .orElse(List.of(Set.of()));
    return Map.of("others", parts.getFirst(), "europe", parts.getLast());
  }

  private static RecordSet textSet(String text) {
    byte[] withLength = ((char) text.length() + text).getBytes(StandardCharsets.US_ASCII);
    return RecordSet.of(RecordType.TXT, Sender.TTL_SECONDS, Rdata.of(withLength));
  }

  private static Definition pooled(
      FailurePolicy.Action action, List<Pool> pools, PooledSet.Rule... rules) {
    RecordSet own = new RecordSet(RecordType.A, Sender.TTL_SECONDS, pools.getFirst().values());
    return pooled(own, action, pools, rules);
  }

  private static Definition pooled(
      RecordSet own, FailurePolicy.Action action, List<Pool> pools, PooledSet.Rule... rules) {
    FailurePolicy policy = new FailurePolicy(FailurePolicy.STANDARD.minHealthyPercent(), action);
    return new Definition(
        List.of(new PooledSet(own, pools, policy, List.of(rules), CHECK)), List.of());
  }

  private static Pool pool(Integer... addresses) {
    return new Pool("from-" + addresses[0], Stream.of(addresses).map(it -> member(it, 1)).toList());
  }

  private static Pool.Member member(int address, int weight) {
    return new Pool.Member(Sender.value(address), weight, Pool.Status.OBEY);
  }
}
