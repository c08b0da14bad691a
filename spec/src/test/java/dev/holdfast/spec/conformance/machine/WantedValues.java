package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The names, definitions and entries of `Wanted.tla` as values of the state machine.
final class WantedValues {
  static final DomainName OTHER_ZONE = DomainName.of("elsewhere.test.");
  static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 443, "", "");
  static final String NONE = "none";
  static final String STATIC = "static";

  private static final String KEPT = "kept";
  private static final int STATIC_ADDRESS = 5;
  private static final Clients EUROPE =
      new Clients(List.of(Network.of("198.51.100.0/24")), List.of());
  private static final FailurePolicy FAIL_OPEN = FailurePolicy.STANDARD;
  private static final FailurePolicy KEEP_LAST =
      new FailurePolicy(FAIL_OPEN.minHealthyPercent(), FailurePolicy.Action.KEEP_LAST);

  /// The operator `Pools` of `Selection.tla`.
  private static final Map<String, Definition> DEFINITIONS =
      Map.of(
          "usual", pooled(FAIL_OPEN, List.of(pool(1, 2), pool(3))),
          "keep-last", pooled(KEEP_LAST, List.of(pool(1, 2), pool(3))),
          "wide", pooled(FAIL_OPEN, List.of(pool(1, 2, 3))),
          "narrow", pooled(FAIL_OPEN, List.of(pool(2, 3))),
          "moved", pooled(FAIL_OPEN, List.of(pool(4))),
          "regions",
              pooled(FAIL_OPEN, List.of(pool(1, 2)), new PooledSet.Rule(EUROPE, List.of(pool(3)))),
          "alias",
              new Definition(
                  List.of(), List.of(new Alias(RecordType.A, Sender.TTL_SECONDS, owner("a")))));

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
      FailurePolicy policy, List<Pool> pools, PooledSet.Rule... rules) {
    RecordSet own = new RecordSet(RecordType.A, Sender.TTL_SECONDS, pools.getFirst().values());
    return new Definition(
        List.of(new PooledSet(own, pools, policy, List.of(rules), CHECK)), List.of());
  }

  private static Pool pool(Integer... addresses) {
    return new Pool(
        "from-" + addresses[0],
        Sender.values(List.of(addresses)).stream()
            .map(it -> new Pool.Member(it, 1, Pool.Status.OBEY))
            .toList());
  }
}
