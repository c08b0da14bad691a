package dev.holdfast.record;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// All records of one type at one owner name (RFC 2181, section 5): one TTL, at least one rdata, no
/// rdata twice, in canonical order. The owner is the key under which the set is kept.
///
/// Addresses and the targets of a CNAME may carry weights. A weighted set answers each query with
/// one value, drawn by weight; one without weights answers with the whole set.
///
/// Such a set may also have variants, which give some clients other values. A client gets the first
/// variant that has its subnet, or else the first that has its location, or else the set's own
/// values: the default rule. No variant is empty, so whether a name has a type never depends on the
/// client. Variants have the numbers 1, 2, 3 and so on, and the default rule has the number 0.
///
/// @param ttlSeconds how long a resolver may keep the set, 0 to [#MAX_TTL_SECONDS]
/// @param weights one weight for each rdata, in the same order, each 0 to [#MAX_WEIGHT]; none at
///   all where the set is not weighted. A weight of 0 keeps an address out of the answers, unless
///   all weights are 0, which makes them equal
public record RecordSet(
    RecordType type,
    int ttlSeconds,
    List<Rdata> rdata,
    List<Integer> weights,
    List<Variant> variants) {

  /// The greatest TTL (RFC 2181, section 8).
  public static final int MAX_TTL_SECONDS = Integer.MAX_VALUE;

  public static final int MAX_WEIGHT = 65_535;

  public static final int MAX_VARIANTS = 100;

  /// The most subnets and locations of all variants together. A query is compared with each of
  /// them.
  public static final int MAX_CONDITIONS = 1000;

  public RecordSet {
    if (type.isMeta()) {
      throw new InvalidRecordException("type %s cannot be stored".formatted(type));
    }
    if (ttlSeconds < 0) {
      throw new InvalidRecordException(
          "TTL %d of %s is not in 0..%d".formatted(ttlSeconds, type, MAX_TTL_SECONDS));
    }
    if (rdata.isEmpty()) {
      throw new InvalidRecordException("record set %s has no values".formatted(type));
    }
    checkWeights(type, rdata, weights);
    if (!isOrdered(rdata)) {
      List<Integer> order = canonicalOrder(rdata);
      weights = weights.isEmpty() ? List.of() : order.stream().map(weights::get).toList();
      rdata = order.stream().map(rdata::get).toList();
    }
    weights = List.copyOf(weights);
    rdata = List.copyOf(rdata);
    for (int i = 0; i < rdata.size(); i++) {
      RdataShape.check(type, rdata.get(i));
      if (i > 0 && rdata.get(i).equals(rdata.get(i - 1))) {
        throw new InvalidRecordException("record set %s holds a value twice".formatted(type));
      }
    }
    boolean hasOneTarget =
        type.equals(RecordType.DNAME) || (type.equals(RecordType.CNAME) && weights.isEmpty());
    if (rdata.size() > 1 && hasOneTarget) {
      throw new InvalidRecordException(
          "record set %s has %d values; it may have 1".formatted(type, rdata.size()));
    }
    variants = variants.isEmpty() ? List.of() : checked(type, ttlSeconds, variants);
  }

  /// A set without variants.
  public RecordSet(RecordType type, int ttlSeconds, List<Rdata> rdata, List<Integer> weights) {
    this(type, ttlSeconds, rdata, weights, List.of());
  }

  /// A set without weights.
  public RecordSet(RecordType type, int ttlSeconds, List<Rdata> rdata) {
    this(type, ttlSeconds, rdata, List.of());
  }

  public static RecordSet of(RecordType type, int ttlSeconds, Rdata... rdata) {
    return new RecordSet(type, ttlSeconds, List.of(rdata));
  }

  /// Whether sets of `type` may have weights and variants.
  public static boolean canVary(RecordType type) {
    return type.isAddress() || type.equals(RecordType.CNAME);
  }

  private static List<Variant> checked(RecordType type, int ttlSeconds, List<Variant> variants) {
    if (!canVary(type)) {
      throw new InvalidRecordException(
          "record set %s has variants; only A, AAAA and CNAME may have them".formatted(type));
    }
    if (variants.size() > MAX_VARIANTS) {
      throw new InvalidRecordException(
          "record set %s has %d variants; it may have %d"
              .formatted(type, variants.size(), MAX_VARIANTS));
    }
    int conditions = variants.stream().mapToInt(variant -> variant.clients().size()).sum();
    if (conditions > MAX_CONDITIONS) {
      throw new InvalidRecordException(
          "the variants of record set %s have %d subnets and locations; they may have %d"
              .formatted(type, conditions, MAX_CONDITIONS));
    }
    return variants.stream()
        .map(it ->
            Variant.of(it.clients(), new RecordSet(type, ttlSeconds, it.rdata(), it.weights())))
        .toList();
  }

  private static void checkWeights(RecordType type, List<Rdata> rdata, List<Integer> weights) {
    if (weights.isEmpty()) {
      return;
    }
    if (!canVary(type)) {
      throw new InvalidRecordException(
          "record set %s has weights; only A, AAAA and CNAME may have them".formatted(type));
    }
    if (weights.size() != rdata.size()) {
      throw new InvalidRecordException(
          "record set %s has %d values and %d weights; it needs one weight for each value, or none"
              .formatted(type, rdata.size(), weights.size()));
    }
    for (int weight : weights) {
      if (weight < 0 || weight > MAX_WEIGHT) {
        throw new InvalidRecordException(
            "weight %d of %s is not in 0..%d".formatted(weight, type, MAX_WEIGHT));
      }
    }
  }

  /// Whether `rdata` is in canonical order already, as all of it is that was stored once.
  private static boolean isOrdered(List<Rdata> rdata) {
    for (int i = 1; i < rdata.size(); i++) {
      if (rdata.get(i).compareTo(rdata.get(i - 1)) < 0) {
        return false;
      }
    }
    return true;
  }

  /// The places of `rdata` in the order of their octets.
  private static List<Integer> canonicalOrder(List<Rdata> rdata) {
    List<Integer> order = new ArrayList<>(rdata.size());
    IntStream.range(0, rdata.size()).forEach(order::add);
    Collections.sort(order, Comparator.comparing(rdata::get));
    return order;
  }

  public boolean isWeighted() {
    return !weights.isEmpty();
  }

  public boolean hasVariants() {
    return !variants.isEmpty();
  }

  /// Whether the set has variants, or is a CNAME with weights. A lookup must then choose before it
  /// can go on, and formats before 6 cannot store the set.
  public boolean needsChoice() {
    return hasVariants() || (isWeighted() && !type.isAddress());
  }

  /// The conditions of the variants, in their order.
  public List<Clients> conditions() {
    return hasVariants() ? variants.stream().map(Variant::clients).toList() : List.of();
  }

  /// The variant with this number as a set of its own; 0 is the default rule.
  public RecordSet variant(int number) {
    if (number == 0) {
      return hasVariants() ? new RecordSet(type, ttlSeconds, rdata, weights) : this;
    }
    Variant variant = variants.get(number - 1);
    return new RecordSet(type, ttlSeconds, variant.rdata(), variant.weights());
  }

  /// The variant of this set for the clients that have variant `number` among `others`. It is the
  /// default rule if this set has no variant for exactly them.
  public RecordSet forClientsOf(List<Clients> others, int number) {
    return variant(number == 0 ? 0 : conditions().indexOf(others.get(number - 1)) + 1);
  }

  /// Whether the default rule has a [private address][Network#isPrivate].
  public boolean hasPrivateAddress() {
    return rdata.stream().anyMatch(it -> Network.isPrivate(type, it));
  }

  /// The default rule and the variants as sets of their own, by number.
  public List<RecordSet> split() {
    return hasVariants()
        ? IntStream.rangeClosed(0, variants.size()).mapToObj(this::variant).toList()
        : List.of(this);
  }

  /// The opposite of [#split].
  ///
  /// @param parts one more than `conditions`
  public static RecordSet joined(List<RecordSet> parts, List<Clients> conditions) {
    RecordSet first = parts.getFirst();
    if (conditions.isEmpty()) {
      return first;
    }
    return new RecordSet(
        first.type,
        first.ttlSeconds,
        first.rdata,
        first.weights,
        IntStream.range(0, conditions.size())
            .mapToObj(i -> Variant.of(conditions.get(i), parts.get(i + 1)))
            .toList());
  }

  /// This set without the values that `isRemoved` accepts; empty if no value would remain that is
  /// in any answer. The set must have no variants.
  public Optional<RecordSet> without(Predicate<Rdata> isRemoved) {
    List<Rdata> values = new ArrayList<>(rdata.size());
    List<Integer> theirWeights = new ArrayList<>(weights.size());
    boolean isAnswered = false;
    for (int i = 0; i < rdata.size(); i++) {
      if (!isRemoved.test(rdata.get(i))) {
        isAnswered = isAnswered || isAnswerable(i);
        values.add(rdata.get(i));
        if (isWeighted()) {
          theirWeights.add(weights.get(i));
        }
      }
    }
    return isAnswered
        ? Optional.of(new RecordSet(type, ttlSeconds, values, theirWeights))
        : Optional.empty();
  }

  /// Whether some value [has capitals][Rdata#hasCapitals].
  public boolean hasCapitals() {
    if (type.isAddress()) {
      return false;
    }
    boolean found = hasCapitals(rdata);
    for (int i = 0; !found && i < variants.size(); i++) {
      found = hasCapitals(variants.get(i).rdata());
    }
    return found;
  }

  private static boolean hasCapitals(List<Rdata> values) {
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).hasCapitals()) {
        return true;
      }
    }
    return false;
  }

  /// The values of the default rule, and then those of each variant.
  public List<Rdata> allValues() {
    List<Rdata> all = new ArrayList<>(rdata);
    variants.forEach(variant -> all.addAll(variant.rdata()));
    return all;
  }

  /// Applies `change` to the values in the order of [#allValues].
  public RecordSet withValues(UnaryOperator<Rdata> change) {
    return new RecordSet(
        type,
        ttlSeconds,
        rdata.stream().map(change).toList(),
        weights,
        variants.stream()
            .map(it ->
                new Variant(it.clients(), it.rdata().stream().map(change).toList(), it.weights()))
            .toList());
  }

  public RecordSet canonical() {
    return hasCapitals() ? withValues(Rdata::canonical) : this;
  }

  /// Distinguishes equal sets that were written differently. It is empty without capitals.
  public List<String> letters() {
    return hasCapitals() ? allValues().stream().map(Rdata::letters).toList() : List.of();
  }

  /// Whether the sets are equal, and have the same capitals too.
  public boolean isIdenticalTo(RecordSet other) {
    return equals(other) && letters().equals(other.letters());
  }

  public RecordSet withTtl(int seconds) {
    return new RecordSet(type, seconds, rdata, weights, variants);
  }

  /// The values that some client may get, from any variant, in canonical order.
  public List<Rdata> answered() {
    if (hasVariants()) {
      return split().stream()
          .flatMap(part -> part.answered().stream())
          .sorted()
          .distinct()
          .toList();
    }
    return answerable() == rdata.size()
        ? rdata
        : IntStream.range(0, rdata.size())
            .filter(i -> weights.get(i) > 0)
            .mapToObj(rdata::get)
            .toList();
  }

  /// How many of the default rule's values some answer may hold: those of weight 0 are in none,
  /// unless all are.
  public int answerable() {
    int weighty = 0;
    for (int weight : weights) {
      weighty += weight > 0 ? 1 : 0;
    }
    return weighty == 0 ? rdata.size() : weighty;
  }

  /// Whether some answer may hold the value at `index`.
  public boolean isAnswerable(int index) {
    return weights.isEmpty() || weights.get(index) > 0 || answerable() == rdata.size();
  }

  /// A set without variants keeps the text that it has in earlier releases, because planners
  /// compute digests of that text.
  @Override
  public String toString() {
    return "RecordSet[type=%s, ttlSeconds=%d, rdata=%s, weights=%s%s]"
        .formatted(type, ttlSeconds, rdata, weights, hasVariants() ? ", variants=" + variants : "");
  }

  /// The set for formats that have neither weights nor variants: the values that an answer of the
  /// default rule may hold. A CNAME gets the first of its targets with the greatest weight.
  public RecordSet flattened() {
    if (!isWeighted()) {
      return variant(0);
    }
    return type.isAddress()
        ? new RecordSet(type, ttlSeconds, variant(0).answered())
        : of(type, ttlSeconds, rdata.get(weights.indexOf(Collections.max(weights))));
  }
}
