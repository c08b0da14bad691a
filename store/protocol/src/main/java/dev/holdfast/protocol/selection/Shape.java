package dev.holdfast.protocol.selection;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// All that decides the next answer of a name with pools of addresses, except which addresses are
/// healthy and answered. No rule reads more of those than their places, and whether they are
/// private.
///
/// The many names of a shared backend mostly have the same shape. The ordinary rules judge the
/// first of them, and the others take its result with their own addresses. `ShapeInputsTest` fails
/// if a rule reads a part of a name that the shape lacks.
public final class Shape {

  /// Addresses are found by a linear search.
  private static final int MAX_ADDRESSES = Long.SIZE;

  private enum Mark {
    SET,
    VARIANT,
    POOL,
    OWN_VALUES,
    ANSWER
  }

  /// The shape, with the place in `addresses` for each address.
  private final List<Object> parts = new ArrayList<>(40);

  private final List<Rdata> addresses = new ArrayList<>(4);

  /// One bit for each place.
  private long checked;

  private long answered;

  private Shape() {}

  /// Empty if the name has targets, too many addresses, or a family without pools or without an
  /// answer.
  public static Optional<Shape> of(NameState name, Facts facts, State state) {
    Definition definition = name.definition();
    RecordSets contents = name.contents();
    int families = (contents.has(RecordType.A) ? 1 : 0) + (contents.has(RecordType.AAAA) ? 1 : 0);
    if (definition.hasTargets() || families != definition.pooled().size()) {
      return Optional.empty();
    }
    Shape shape = new Shape();
    for (PooledSet set : definition.pooled()) {
      int first = shape.addresses.size();
      Optional<RecordSet> answer = contents.find(set.type());
      shape.addPools(set);
      if (!set.rules().isEmpty() && state.has(Feature.PRIVATE_SHAPES)) {
        shape.addPrivacy(set.type(), first);
      }
      answer.ifPresent(shape::addAnswer);
      if (answer.isEmpty() || shape.addresses.size() > MAX_ADDRESSES) {
        return Optional.empty();
      }
      shape.addFacts(name, set, first, facts);
    }
    if (name.settings().guardsEndpoints()) {
      shape.parts.add(name.settings());
    }
    shape.parts.add(name.endpoint().orElseThrow().removals());
    return Optional.of(shape);
  }

  private void addPools(PooledSet set) {
    Collections.addAll(parts, Mark.SET, set.type(), set.policy(), set.conditions());
    for (int variant = 0; variant <= set.rules().size(); variant++) {
      parts.add(Mark.VARIANT);
      for (Pool pool : set.poolsOf(variant)) {
        parts.add(Mark.POOL);
        for (Pool.Member member : pool.members()) {
          int place = add(member.value());
          parts.add(member.weight());
          parts.add(member.status());
          checked |= member.status() == Pool.Status.OBEY ? 1L << place : 0;
        }
      }
    }
    Collections.addAll(
        parts, Mark.OWN_VALUES, set.lastResort().ttlSeconds(), set.lastResort().weights());
    for (Rdata address : set.lastResort().rdata()) {
      add(address);
    }
  }

  /// It decides which pools the clients of another rule may borrow.
  private void addPrivacy(RecordType type, int first) {
    for (Rdata address : addresses.subList(first, addresses.size())) {
      parts.add(Network.isPrivate(type, address));
    }
  }

  private void addAnswer(RecordSet answer) {
    Collections.addAll(parts, Mark.ANSWER, answer.ttlSeconds(), answer.conditions());
    for (RecordSet variant : answer.split()) {
      parts.add(variant.weights());
      for (int i = 0; i < variant.rdata().size(); i++) {
        int place = add(variant.rdata().get(i));
        answered |= variant.isAnswerable(i) ? 1L << place : 0;
      }
    }
  }

  /// The reason of a change can name any address that is not healthy and answered.
  private void addFacts(NameState name, PooledSet set, int first, Facts facts) {
    for (int place = first; place < addresses.size(); place++) {
      Rdata address = addresses.get(place);
      Fact fact = facts.of(name.owner(), set, address, (checked >> place & 1) == 1);
      boolean wasDrained = name.basis().drained().contains(address);
      parts.add(fact);
      if (fact.isOut() || wasDrained || (answered >> place & 1) == 0) {
        Collections.addAll(
            parts, address, wasDrained, wasDrained && facts.hasExpiredDrain(name.owner(), address));
      }
    }
  }

  private int add(Rdata address) {
    int place = addresses.indexOf(address);
    if (place < 0 && addresses.size() <= MAX_ADDRESSES) {
      place = addresses.size();
      addresses.add(address);
    }
    parts.add(place);
    return place;
  }

  /// `own` with the addresses that correspond to those of `answer`, which was selected for `model`.
  public RecordSets answerLike(Shape model, RecordSets answer, RecordSets own) {
    RecordSets next = own;
    for (RecordSet set : answer) {
      if (set.type().isAddress()) {
        List<RecordSet> variants = new ArrayList<>(1);
        for (RecordSet variant : set.split()) {
          List<Rdata> values = new ArrayList<>(variant.rdata());
          values.replaceAll(it -> addresses.get(model.addresses.indexOf(it)));
          variants.add(new RecordSet(set.type(), set.ttlSeconds(), values, variant.weights()));
        }
        next = next.with(RecordSet.joined(variants, set.conditions()));
      }
    }
    return next;
  }

  /// The condition that corresponds to that of `model`.
  public NameCondition conditionLike(Shape model, NameCondition condition) {
    NameCondition.Value[] values = new NameCondition.Value[condition.values().size()];
    for (int i = 0; i < values.length; i++) {
      NameCondition.Value value = condition.values().get(i);
      Rdata own = addresses.get(model.addresses.indexOf(value.value()));
      values[i] =
          own.equals(value.value())
              ? value
              : new NameCondition.Value(value.type(), own, value.fact(), value.isAnswered());
    }
    return new NameCondition(
        condition.kind(),
        List.of(values),
        condition.obstacle(),
        condition.guard(),
        condition.choices());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Shape shape && parts.equals(shape.parts);
  }

  /// Leaves out the parts that seldom differ and are slow to hash.
  @Override
  public int hashCode() {
    int hash = 0;
    for (Object part : parts) {
      if (part instanceof Integer || part instanceof Rdata) {
        hash = 31 * hash + part.hashCode();
      } else if (part instanceof Fact fact) {
        hash = 31 * hash + fact.weight();
      }
    }
    return hash;
  }
}
