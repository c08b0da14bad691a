package dev.holdfast.dns.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.TestSize;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: promise 2, checked on answers. After any accepted command, a name that was answered with
/// an address still is, unless an override names it. Names are few and close together, so that
/// wildcards, aliases, delegations and empty non-terminals combine in many ways.
@Tag("long")
class KeptAnswersTest {

  private static final DomainName APEX = DomainName.of("example.");
  private static final List<String> LABELS = List.of("a", "b", "*");
  private static final List<DomainName> ALIASES =
      List.of(DomainName.of("one.example."), DomainName.of("two.example."));

  static LongStream seeds() {
    return LongStream.range(0, TestSize.choose(30, 100));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void acceptedCommandsKeepTheAnswersOfOtherNames(long seed) {
    Random random = new Random(seed);
    State state = apply(State.EMPTY, zone()).state();
    for (int i = 0; i < 200; i++) {
      DomainName named = random.nextBoolean() ? name(random) : alias(random);
      Step granted = apply(state, grant(named));
      long override = ((Outcome.OverrideGranted) granted.reply().outcome()).override();
      Command command = command(random, override);
      Step step = apply(granted.state(), command);
      checkOtherNames(state.zones(), step.state().zones(), named, command);
      state = step.state();
    }
  }

  private static void checkOtherNames(
      Zones before, Zones after, DomainName named, Command command) {
    Zone zone = before.find(APEX).orElseThrow();
    for (DomainName owner : zone.endpoints().keySet()) {
      if (!owner.equals(named) && !zone.contents(owner).isEmpty() && isAnswered(before, owner)) {
        assertThat(isAnswered(after, owner) || isReferredByAlias(after, owner, command))
            .as("%s is answered after %s", owner, command)
            .isTrue();
      }
    }
  }

  private static boolean isAnswered(Zones zones, DomainName owner) {
    return Lookup.answer(zones, owner, RecordType.A).answer().stream()
        .anyMatch(owned -> owned.set().type().equals(RecordType.A));
  }

  /// A new alias may lead to an existing delegation or DNAME, whose addresses belong to another
  /// zone.
  private static boolean isReferredByAlias(Zones zones, DomainName owner, Command command) {
    Answer answer = Lookup.answer(zones, owner, RecordType.A);
    return command instanceof Command.PutRecordSets put
        && put.puts().stream().anyMatch(one -> one.recordSet().type().equals(RecordType.CNAME))
        && Stream.concat(answer.answer().stream(), answer.authority().stream())
            .map(owned -> owned.set().type())
            .anyMatch(type -> type.equals(RecordType.NS) || type.equals(RecordType.DNAME));
  }

  private static Command command(Random random, long override) {
    if (random.nextInt(3) == 0) {
      return new Command.DeleteRecordSets(
          List.of(new Command.Deletion(name(random), type(random))), List.of(), List.of(override));
    }
    List<Command.Put> puts =
        Stream.generate(() -> put(random)).limit(1 + random.nextInt(2)).toList();
    return new Command.PutRecordSets(puts, List.of(), List.of(override));
  }

  private static Command.Put put(Random random) {
    DomainName owner = random.nextInt(3) == 0 ? alias(random) : name(random);
    return new Command.Put(owner, content(random, owner));
  }

  private static Optional<RecordType> type(Random random) {
    return random.nextBoolean() ? Optional.empty() : Optional.of(RecordType.A);
  }

  /// Makes no NS or DNAME at a wildcard, where they have no meaning (RFC 4592, section 4).
  private static RecordSet content(Random random, DomainName owner) {
    if (ALIASES.contains(owner)) {
      return set(RecordType.CNAME, name(random).toString());
    }
    return switch (random.nextInt(owner.isWildcard() ? 6 : 8)) {
      case 0 -> set(RecordType.CNAME, name(random).toString());
      case 1 -> set(RecordType.TXT, "text");
      case 6 -> set(RecordType.NS, "ns.invalid.");
      case 7 -> set(RecordType.DNAME, "elsewhere.invalid.");
      default -> set(RecordType.A, "192.0.2.1");
    };
  }

  private static DomainName alias(Random random) {
    return ALIASES.get(random.nextInt(ALIASES.size()));
  }

  private static DomainName name(Random random) {
    StringBuilder name = new StringBuilder();
    for (int labels = 1 + random.nextInt(3); labels > 0; labels--) {
      name.append(LABELS.get(random.nextInt(LABELS.size()))).append('.');
    }
    return DomainName.of(name + "example.");
  }

  private static RecordSet set(RecordType type, String value) {
    return RecordSet.of(type, 60, RdataText.parse(type, value));
  }

  private static Command zone() {
    Soa soa = new Soa(60, DomainName.of("ns.invalid."), DomainName.of("host.invalid."), 1, 1, 1, 1);
    return new Command.CreateZone(
        APEX, soa, Serial.FIRST, RecordSets.of(set(RecordType.NS, "ns.invalid.")));
  }

  private static Command grant(DomainName name) {
    return new Command.GrantOverride(
        List.of("never-empty"), List.of(name), Duration.ofMinutes(1), 1);
  }

  private static Step apply(State state, Command command) {
    return Protocol.apply(state, Request.of("by chance", command), Instant.EPOCH);
  }
}
