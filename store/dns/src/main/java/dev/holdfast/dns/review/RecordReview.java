package dev.holdfast.dns.review;

import dev.holdfast.dns.review.KnownNames.Match;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Checks the records of one name at a time. It makes a few lookups for each label of each target,
/// however large the zone is.
public record RecordReview(DomainName zone, KnownNames names, Consumer<Warning> warnings) {

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /// The target of these types must have addresses of its own (RFC 2181, section 10.3, and RFC
  /// 2782).
  private static final Set<RecordType> TO_HOSTS =
      Set.of(RecordType.MX, RecordType.NS, RecordType.SRV);

  public void check(DomainName owner, Wanted wanted) {
    Definition definition = wanted.definition();
    for (RecordSet set : wanted.contents()) {
      RecordType type = set.type();
      if (!type.isAddress() && !definition.has(type)) {
        set.rdata().stream()
            .flatMap(value -> Targets.of(type, value).stream())
            .distinct()
            .forEach(target -> checkTarget(owner, type, TypeText.print(type), target));
      }
    }
    if (definition.hasTargets()) {
      boolean isCname = definition.has(RecordType.CNAME);
      RecordType type = isCname ? RecordType.CNAME : definition.aliases().getFirst().type();
      definition.targets().forEach(it -> checkTarget(owner, type, isCname ? "CNAME" : "ALIAS", it));
    }
    for (RecordSet set : wanted.contents()) {
      if (ValueReview.isText(set.type())) {
        TextChecks.check(owner, set, warnings);
      }
    }
    List<PooledSet> pooled = definition.pooled();
    pooled.forEach(set -> checkPort(owner, set));
    if (pooled.size() == 1) {
      checkHealthOfOtherFamily(owner, wanted, pooled.getFirst());
    }
    if (wanted.has(RecordType.A) && wanted.has(RecordType.AAAA)) {
      checkInternalAnswer(owner, wanted, RecordType.A);
      checkInternalAnswer(owner, wanted, RecordType.AAAA);
    }
  }

  /// @param next the target of `owner` in the loop
  public static Warning cnameLoop(DomainName owner, DomainName next) {
    return Warning.of(
        Check.CNAME_LOOP,
        owner,
        RecordType.CNAME,
        owner,
        "the CNAME of %s forms a loop through %s, so it never reaches an address; change its target",
        owner,
        next);
  }

  /// @param type an address type stands for an ALIAS
  private void checkTarget(DomainName owner, RecordType type, String label, DomainName target) {
    // The root as a target states that there is no such service.
    if (target.isRoot()) {
      return;
    }
    mistake(target)
        .map(it -> new Fault(Check.TARGET_NOT_A_NAME, target.toString(), "is " + it))
        .or(() -> fault(owner, type, target))
        .ifPresent(fault ->
            warnings.accept(
                Warning.of(
                    fault.check(),
                    owner,
                    type,
                    fault.cause(),
                    "the %s of %s leads to %s, which " + fault.text(),
                    label,
                    owner,
                    target)));
  }

  private record Fault(Check check, Object cause, String text) {}

  /// A zone file appends its origin to an address, as to any name without a final dot.
  private Optional<String> mistake(DomainName target) {
    String text = target.toString();
    boolean hasOrigin = target.isBelow(zone) && !text.endsWith(".arpa.");
    return Targets.mistake(
            hasOrigin ? text.substring(0, text.length() - zone.toString().length()) : text)
        .filter(_ -> !names.mentions(target));
  }

  private Optional<Fault> fault(DomainName owner, RecordType type, DomainName target) {
    boolean isAlias = type.equals(RecordType.CNAME) || type.isAddress();
    boolean isLeftToDelegationReview = type.equals(RecordType.NS) && names.isIn(zone, target);
    // The target of a delegated challenge exists only while a certificate is being issued.
    boolean isChallenge = isAlias && owner.beginsWith("_acme-challenge.");
    if (isChallenge || isLeftToDelegationReview || !(isAlias || TO_HOSTS.contains(type))) {
      return Optional.empty();
    }
    return switch (names.find(target)) {
      case Match.Missing _ ->
          Optional.of(
              new Fault(
                  Check.MISSING_TARGET,
                  target,
                  names.areFiles()
                      ? "is not in the files"
                      : "has no records; give it an address, or change the target"));
      case Match.Entry entry when !isAlias && entry.wanted().has(RecordType.CNAME) ->
          Optional.of(
              new Fault(
                  Check.TARGET_IS_CNAME,
                  target,
                  "is a CNAME; write a name that has addresses of its own"));
      case Match.Entry entry when !isAlias && !hasAddress(entry.wanted()) ->
          Optional.of(
              new Fault(
                  Check.TARGET_WITHOUT_ADDRESS,
                  target,
                  "has no address%s; add its A or AAAA record"
                      .formatted(names.areFiles() ? " in the files" : "")));
      case Match.Entry _, Match.Unknown _ -> Optional.empty();
    };
  }

  static boolean hasAddress(Wanted wanted) {
    return wanted.has(RecordType.A) || wanted.has(RecordType.AAAA);
  }

  private static RecordType otherFamily(RecordType type) {
    return type.equals(RecordType.A) ? RecordType.AAAA : RecordType.A;
  }

  /// A check belongs to one record set, not to its name. A single address of the other family gets
  /// no warning, because its clients have no other address to fail over to.
  private void checkHealthOfOtherFamily(DomainName owner, Wanted wanted, PooledSet pooled) {
    RecordType other = otherFamily(pooled.type());
    if (wanted.contents().find(other).filter(set -> set.rdata().size() > 1).isPresent()
        && !wanted.definition().has(other)
        && !pooled.checks().isEmpty()) {
      warnings.accept(
          Warning.of(
              Check.HEALTH_CHECK_FOR_ONE_FAMILY,
              owner,
              other,
              "",
              "the %s records of %s have a health check, but its %s records have none and do not fail over; give them a 'healthcheck' too",
              pooled.type(),
              owner,
              other));
    }
  }

  /// Any rule by subnet at the other family counts as its internal answer, because internal IPv6
  /// addresses are often global ones.
  private void checkInternalAnswer(DomainName owner, Wanted wanted, RecordType type) {
    RecordType other = otherFamily(type);
    if (allValues(wanted, type).filter(RecordReview::hasInternalAnswer).isPresent()
        && allValues(wanted, other)
            .filter(set -> !set.hasPrivateAddress() && bySubnet(set).findAny().isEmpty())
            .isPresent()) {
      warnings.accept(
          Warning.of(
              Check.INTERNAL_ANSWER_FOR_ONE_FAMILY,
              owner,
              other,
              "",
              "the %s records of %s have an internal answer, but its %s records have none, so internal clients also get the public address; give them a rule for the same subnets",
              type,
              owner,
              other));
    }
  }

  /// Includes the backends that are down. It is empty for an ALIAS, whose target decides.
  private static Optional<RecordSet> allValues(Wanted wanted, RecordType type) {
    return wanted.definition().has(type)
        ? wanted.definition().pooled(type).map(PooledSet::whole)
        : wanted.contents().find(type);
  }

  private static boolean hasInternalAnswer(RecordSet set) {
    return set.hasVariants()
        && !set.hasPrivateAddress()
        && bySubnet(set).anyMatch(number -> set.variant(number).hasPrivateAddress());
  }

  private static IntStream bySubnet(RecordSet set) {
    return IntStream.rangeClosed(1, set.variants().size())
        .filter(number -> !set.variants().get(number - 1).clients().subnets().isEmpty());
  }

  private void checkPort(DomainName owner, PooledSet set) {
    HealthCheck.Options check = set.check();
    String fault;
    if (check.protocol() == HealthCheck.Protocol.HTTP && check.port() == HTTPS_PORT) {
      fault =
          "sends plain HTTP to port 443, which is octoDNS's default for every protocol; change the port to 80, or the protocol to HTTPS";
    } else if (check.protocol() == HealthCheck.Protocol.HTTPS && check.port() == HTTP_PORT) {
      fault = "sends HTTPS to port 80; change the port to 443, or the protocol to HTTP";
    } else {
      return;
    }
    if (!set.checks().isEmpty()) {
      warnings.accept(
          Warning.of(
              Check.HEALTH_CHECK_PORT,
              owner,
              set.type(),
              check.port(),
              "the health check of %s %s " + fault,
              owner,
              set.type()));
    }
  }
}
