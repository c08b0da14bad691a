package dev.holdfast.agents.planfile.check;

import dev.holdfast.agents.planfile.check.StatedNames.Match;
import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.review.DelegationReview;
import dev.holdfast.dns.review.ShadowedName;
import dev.holdfast.dns.review.Targets;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Finds the valid records of one zone that cannot work as their author means. Only [PlanCheck]
/// runs this, so no finding stops a planner or costs it time.
final class ZoneCheck {

  private static final Pattern SPF = Pattern.compile("(?i)v=spf1( |$)");
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /// The target of these types must have addresses of its own (RFC 2181, section 10.3, and RFC
  /// 2782).
  private static final Set<RecordType> TO_HOSTS =
      Set.of(RecordType.MX, RecordType.NS, RecordType.SRV);

  private final DomainName zone;
  private final PlannedContents own;
  private final Map<DomainName, FilePosition> positions;
  private final StatedNames all;
  private final List<PlanProblem> warnings = new ArrayList<>();
  private final Set<DomainName> shadowed = new HashSet<>();

  /// @param own the contents of this zone's files alone
  ZoneCheck(
      DomainName zone,
      PlannedContents own,
      Map<DomainName, FilePosition> positions,
      StatedNames all) {
    this.zone = zone;
    this.own = own;
    this.positions = positions;
    this.all = all;
  }

  /// @param loops see [Loops#among]
  List<PlanProblem> run(Map<DomainName, DomainName> loops, boolean hasYaml) {
    boolean hasWildcard = own.endpoints().keySet().stream().anyMatch(DomainName::isWildcard);
    own.endpoints()
        .forEach((owner, sets) -> {
          checkTargets(owner, sets);
          sets.find(RecordType.TXT).ifPresent(texts -> checkSpf(owner, texts));
          List<PooledSet> pooled = own.definition(owner).pooled();
          pooled.forEach(set -> checkPort(owner, set));
          if (pooled.size() == 1) {
            checkOtherFamily(owner, sets, pooled.getFirst());
          }
          if (loops.containsKey(owner) && isOwn(owner)) {
            warn(
                owner,
                owner,
                "the CNAME of %s forms a loop through %s, so it never reaches an address; change its target",
                owner,
                loops.get(owner));
          }
          if (hasWildcard) {
            checkWildcard(owner);
          }
        });
    // The reader of a zone file has made this review already.
    if (hasYaml) {
      new DelegationReview<>(zone, own.endpoints(), new Entries()).run();
    }
    warnings.sort(Comparator.comparing(PlanProblem::file).thenComparingInt(PlanProblem::line));
    return warnings;
  }

  private void checkTargets(DomainName owner, RecordSets sets) {
    Definition definition = own.definition(owner);
    for (RecordSet set : sets) {
      RecordType type = set.type();
      if (type.equals(DynamicRecord.ALIAS)
          || (type.equals(RecordType.CNAME) && definition.has(type))) {
        definition.targets().forEach(target -> checkTarget(owner, type, target));
      } else if (!type.isAddress()) {
        set.rdata().stream()
            .flatMap(value -> Targets.of(type, value).stream())
            .distinct()
            .forEach(target -> checkTarget(owner, type, target));
      }
    }
  }

  private void checkTarget(DomainName owner, RecordType type, DomainName target) {
    // The root as a target states that there is no such service.
    if (target.isRoot()) {
      return;
    }
    String record = type.equals(DynamicRecord.ALIAS) ? "ALIAS" : TypeText.print(type);
    mistake(target)
        .map("is "::concat)
        .or(() -> fault(owner, type, target))
        .ifPresent(fault ->
            warn(
                owner,
                target + fault,
                "the %s of %s leads to %s, which %s",
                record,
                owner,
                target,
                fault));
  }

  /// A zone file appends its origin to an address, as to any name without a final dot.
  private Optional<String> mistake(DomainName target) {
    if (all.files().mentions(target)) {
      return Optional.empty();
    }
    String text = target.toString();
    boolean hasOrigin = target.isBelow(zone) && !text.endsWith(".arpa.");
    return Targets.mistake(
        hasOrigin ? text.substring(0, text.length() - zone.toString().length()) : text);
  }

  private Optional<String> fault(DomainName owner, RecordType type, DomainName target) {
    boolean isAlias = type.equals(RecordType.CNAME) || type.equals(DynamicRecord.ALIAS);
    boolean isLeftToDelegationReview = type.equals(RecordType.NS) && isOwn(target);
    // The target of a delegated challenge exists only while a certificate is being issued.
    boolean isChallenge = isAlias && owner.beginsWith("_acme-challenge.");
    if (isChallenge || isLeftToDelegationReview || !(isAlias || TO_HOSTS.contains(type))) {
      return Optional.empty();
    }
    return switch (all.find(target)) {
      case Match.Missing _ -> Optional.of("is not in the files");
      case Match.Entry entry when !isAlias && entry.sets().has(RecordType.CNAME) ->
          Optional.of("is a CNAME; write a name that has addresses of its own");
      case Match.Entry entry
          when !isAlias && types(entry.sets()).stream().noneMatch(RecordType::isAddress) ->
          Optional.of("has no address in the files; add its A or AAAA record");
      case Match.Entry _, Match.Unknown _ -> Optional.empty();
    };
  }

  /// More than one record is a permanent error (RFC 7208, section 4.5).
  private void checkSpf(DomainName owner, RecordSet texts) {
    long count = texts.rdata().stream().filter(it -> SPF.matcher(joined(it)).lookingAt()).count();
    if (count > 1) {
      warn(
          owner,
          "",
          "%s has %d SPF records, so receivers of mail use none; join them into one",
          owner,
          count);
    }
  }

  private static String joined(Rdata strings) {
    StringBuilder text = new StringBuilder();
    int nextLength = 0;
    for (int i = 0; i < strings.length(); i++) {
      int octet = Byte.toUnsignedInt(strings.octetAt(i));
      if (i == nextLength) {
        nextLength += octet + 1;
      } else {
        text.append((char) octet);
      }
    }
    return text.toString();
  }

  /// A check belongs to one record set, not to its name. A single address of the other family gets
  /// no warning, because its clients have no other address to fail over to.
  private void checkOtherFamily(DomainName owner, RecordSets sets, PooledSet pooled) {
    RecordType other = pooled.type().equals(RecordType.A) ? RecordType.AAAA : RecordType.A;
    if (sets.find(other).filter(set -> set.rdata().size() > 1).isPresent()
        && !pooled.checks().isEmpty()) {
      warn(
          owner,
          "",
          "the %s records of %s have a health check, but its %s records have none and do not fail over; give them a 'healthcheck' too",
          pooled.type(),
          owner,
          other);
    }
  }

  private void checkPort(DomainName owner, PooledSet set) {
    HealthCheck.Options check = set.check();
    if (check.protocol() == HealthCheck.Protocol.HTTP
        && check.port() == HTTPS_PORT
        && !set.checks().isEmpty()) {
      warn(
          owner,
          "",
          "the health check of %s %s sends plain HTTP to port 443, which is octoDNS's default for every protocol; change the port to 80, or the protocol to HTTPS",
          owner,
          set.type());
    } else if (check.protocol() == HealthCheck.Protocol.HTTPS
        && check.port() == HTTP_PORT
        && !set.checks().isEmpty()) {
      warn(
          owner,
          "",
          "the health check of %s %s sends HTTPS to port 80; change the port to 443, or the protocol to HTTP",
          owner,
          set.type());
    }
  }

  /// Reports only the nearest name above `owner`, and each name once.
  private void checkWildcard(DomainName owner) {
    for (ShadowedName found : ShadowedName.by(owner, zone, this::wanted)) {
      DomainName name = found.name();
      if (!name.equals(owner) && !own.kept().containsKey(name) && isOwn(name) && mayBeHost(found)) {
        if (shadowed.add(name)) {
          warn(owner, name, "%s", found.text(_ -> true));
        }
        return;
      }
    }
  }

  /// Files do not show which names clients ask for. A challenge or a service directly below a name
  /// shows that the name is in use. Without one, a name above a wildcard or above several hosts is
  /// taken as a mere branch, such as `berlin` above `db.berlin` and `web.berlin`.
  private boolean mayBeHost(ShadowedName found) {
    DomainName name = found.name();
    DomainName child = found.cause().ancestor(name.labelCount() + 1);
    return child.beginsWith("_")
        || (!child.isWildcard()
            && StatedNames.first(own, name).filter(it -> it.isWithin(child)).isPresent()
            && child
                .afterSubtree()
                .flatMap(it -> StatedNames.first(own, it))
                .filter(it -> it.isWithin(name))
                .isEmpty());
  }

  private Wanted wanted(DomainName name) {
    return new Wanted(own.endpoints().getOrDefault(name, RecordSets.NONE), own.definition(name));
  }

  /// Whether the name is in this zone, and not in a zone within it that has files too.
  private boolean isOwn(DomainName name) {
    return name.isWithin(zone)
        && IntStream.rangeClosed(zone.labelCount() + 1, name.labelCount())
            .mapToObj(name::ancestor)
            .noneMatch(all.zones()::contains);
  }

  /// The types of an entry, with A in place of an ALIAS.
  private static List<RecordType> types(RecordSets sets) {
    return sets.asList().stream()
        .map(set -> set.type().equals(DynamicRecord.ALIAS) ? RecordType.A : set.type())
        .toList();
  }

  /// @param cause warnings with the same format and cause form a group
  private void warn(DomainName owner, Object cause, String format, Object... values) {
    FilePosition position = positions.get(owner);
    warnings.add(
        new PlanProblem(
            position.file(), position.line(), "", format.formatted(values), format + cause));
  }

  private final class Entries implements DelegationReview.Subject<RecordSets> {
    @Override
    public boolean has(RecordSets records, RecordType type) {
      return records.has(type) || (type.isAddress() && records.has(DynamicRecord.ALIAS));
    }

    @Override
    public List<RecordType> types(RecordSets records) {
      return ZoneCheck.types(records);
    }

    @Override
    public List<Rdata> nameServers(RecordSets records) {
      return records.find(RecordType.NS).map(RecordSet::rdata).orElse(List.of());
    }

    @Override
    public boolean isManagedElsewhere(DomainName server) {
      return !isOwn(server) || all.keepsAddress(server);
    }

    @Override
    public void report(DelegationReview.Finding finding) {
      // The reading has remarked on the other records within an inner zone.
      if (isOwn(finding.owner()) || finding.type().equals(RecordType.NS)) {
        warn(finding.owner(), finding.cause(), finding.format(), finding.values().toArray());
      }
    }
  }
}
