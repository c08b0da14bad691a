package dev.holdfast.protocol.selection;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.SelectionStep;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects the answers of names from the facts of one state.
public final class Answers {
  public static final int MAX_REMEMBERED = 10_000;

  private record Question(
      Wanted live, List<List<String>> letters, List<Rdata> drained, Facts.Viewpoint viewpoint) {
    /// Equal definitions of live names are one object.
    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(live.definition()) + live.contents().hashCode();
    }
  }

  private final boolean hasVerdicts;
  private final PrivateValues privateValues;
  private final Facts facts;
  private final AliasLookup lookup;

  /// The many names of a shared backend mostly ask the same.
  private final Map<Question, Answer> remembered = new HashMap<>();

  public Answers(State state) {
    this.hasVerdicts = state.has(Feature.VERDICTS);
    this.privateValues = new PrivateValues(state);
    this.facts = new Facts(state);
    this.lookup = new AliasLookup(state, facts);
  }

  public Facts facts() {
    return facts;
  }

  /// The answer to what the name wants already.
  public Answer refreshed(NameState name) {
    Wanted live = name.wanted();

    if (remembered.size() == MAX_REMEMBERED) {
      remembered.clear();
    }
    return remembered.computeIfAbsent(
        new Question(
            live,
            live.contents().letters(),
            name.basis().drained(),
            facts.viewpoint(name.owner(), live.definition())),
        _ -> edited(name, live, _ -> false));
  }

  /// The answer once the name wants `wanted`.
  ///
  /// @param isTrusted which unchecked values count as healthy, beside those that the name answers
  ///   with
  public Answer edited(NameState name, Wanted wanted, Predicate<Rdata> isTrusted) {
    return new OfName(name, wanted, isTrusted).answer();
  }

  /// The checks that are new at the name, and of which no planner has a result.
  public List<HealthCheck> unchecked(NameState name, Definition next) {
    Set<HealthCheck> checks = next.checks();
    checks.removeAll(name.definition().checks());
    for (Alias alias : next.aliases()) {
      AliasLookup.Where where = lookup.of(name.owner(), alias).where();
      if (where == AliasLookup.Where.STORE || where == AliasLookup.Where.LOOP) {
        checks.remove(alias.lookup());
      }
    }
    return checks.stream()
        .filter(check -> facts.agreed(name.owner(), check).isUnchecked())
        .toList();
  }

  /// Collects the record sets and the facts of one name.
  private final class OfName {
    private final NameState name;
    private final Wanted wanted;
    private final Set<Rdata> answered;
    private final Predicate<Rdata> isTrusted;
    private final Map<Rdata, Fact> known = new LinkedHashMap<>();
    private final Set<Rdata> working = new HashSet<>();
    private final List<NameCondition.Value> values = new ArrayList<>();
    private final List<NameCondition.Choice> choices = new ArrayList<>();
    private RecordSets contents;

    OfName(NameState name, Wanted wanted, Predicate<Rdata> isTrusted) {
      this.name = name;
      this.wanted = wanted;
      this.answered = Answer.valuesIn(name.contents());
      this.isTrusted = isTrusted.or(answered::contains).or(name.basis().drained()::contains);
      this.contents = wanted.contents();
    }

    Answer answer() {
      wanted.definition().pooled().forEach(this::select);
      List<Alias> aliases = wanted.definition().aliases();
      boolean isResolved = aliases.isEmpty() || aliases.stream().anyMatch(this::leavesAnAddress);
      aliases.forEach(alias -> follow(alias, isResolved));
      return new Answer(
          contents,
          known,
          working,
          NameCondition.of(
              name.wanted(),
              values,
              choices,
              !isResolved || aliases.stream().anyMatch(this::isOutdated)));
    }

    /// Whether the addresses of an external provider are only the last that were found.
    private boolean isOutdated(Alias alias) {
      if (lookup.of(name.owner(), alias).where() != AliasLookup.Where.REPORTS) {
        return false;
      }
      Facts.Agreed agreed = facts.agreed(name.owner(), alias.lookup());
      return agreed.isOld() || agreed.health() == Fact.Health.DOWN;
    }

    /// Whether the name has an address if it follows `alias`. A put can have replaced the other
    /// family.
    private boolean leavesAnAddress(Alias alias) {
      AliasLookup.Found found = lookup.of(name.owner(), alias);
      RecordType other = alias.type().equals(RecordType.A) ? RecordType.AAAA : RecordType.A;
      return found.set().isPresent()
          || found.where() != AliasLookup.Where.OUTSIDE
              && contents.has(other)
              && wanted.definition().alias(other).isEmpty();
    }

    private void select(PooledSet set) {
      Map<Rdata, Fact> ofSet = facts.of(name.owner(), set);
      ofSet.forEach((value, fact) -> note(set.type(), value, fact));
      Optional<RecordSet> previous = name.contents().find(set.type());
      if (isWithoutVerdict(ofSet) && wanted.isSameAt(set.type(), name.wanted())) {
        put(set.type(), previous);
        choices.add(new NameCondition.Choice(set.type(), 0, SelectionStep.NO_VERDICT, false));
      } else {
        Selection.Result selected =
            new Selection(previous, hasVerdicts, privateValues.of(set.type()))
                .select(new Backends(set, ofSet, isTrusted, Fact.Drained.NO));
        put(set.type(), selected.answer());
        choices.addAll(selected.choices());
      }
    }

    /// Without any verdict, only the start or the end of a drain changes an answer.
    private boolean isWithoutVerdict(Map<Rdata, Fact> ofSet) {
      boolean hasCheck = false;
      for (Fact fact : ofSet.values()) {
        if (fact.health() == Fact.Health.UP || fact.isDown()) {
          return false;
        }
        hasCheck |= fact.health() == Fact.Health.UNCHECKED;
      }
      return hasCheck
          && ofSet.entrySet().stream()
              .noneMatch(it ->
                  it.getValue().isDrained()
                      ? answered.contains(it.getKey())
                      : name.basis().drained().contains(it.getKey()));
    }

    /// An ALIAS loses one family when its target does, but keeps its addresses if it would lose
    /// all.
    private void follow(Alias alias, boolean isResolved) {
      RecordType type = alias.type();
      AliasLookup.Found found = lookup.of(name.owner(), alias);
      Optional<RecordSet> set =
          isResolved && found.where() != AliasLookup.Where.OUTSIDE
              ? found.set()
              : wanted.contents().find(type).or(() -> name.contents().find(type));
      for (Rdata address :
          Stream.concat(set.stream(), name.contents().find(type).stream())
              .flatMap(it -> it.answered().stream())
              .distinct()
              .toList()) {
        Fact.Health health =
            found.down().contains(address) ? Fact.Health.DOWN : Fact.Health.NO_CHECK;
        note(type, address, new Fact(health, 0, facts.drained(name.owner(), address)));
      }
      Optional<RecordSet> selected =
          set.map(it -> Selection.ofAlias(it, known).withTtl(alias.ttlSeconds()));
      put(type, selected);
      selected.ifPresent(it ->
          choices.add(
              new NameCondition.Choice(
                  type,
                  0,
                  SelectionStep.ALIAS,
                  it.answered().stream().map(known::get).anyMatch(Fact::isDrained))));
    }

    private void note(RecordType type, Rdata value, Fact fact) {
      known.put(value, fact);
      values.add(new NameCondition.Value(type, value, fact, answered.contains(value)));
      if (!fact.isDown() && (fact.health() != Fact.Health.UNCHECKED || isTrusted.test(value))) {
        working.add(value);
      }
    }

    private void put(RecordType type, Optional<RecordSet> set) {
      if (!set.equals(contents.find(type))) {
        contents = set.isPresent() ? contents.with(set.get()) : contents.without(type);
      }
    }
  }
}
