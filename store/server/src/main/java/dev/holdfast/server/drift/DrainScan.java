package dev.holdfast.server.drift;

import dev.holdfast.access.Scope;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Plural;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.call.CallDeadline;
import dev.holdfast.v1.DrainCause;
import dev.holdfast.v1.DrainSummary;
import dev.holdfast.v1.UndrainedName;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import io.grpc.Deadline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The names that answer with an address of one drain, in one state. For one thread.
///
/// A summary reads the endpoints that the [AddressIndex] cannot rule out. It keeps only those that
/// still have an address.
public final class DrainScan {

  /// A position in the list of names.
  public record Place(DomainName zone, DomainName owner) {

    private static final Comparator<Place> ORDER =
        Comparator.comparing(Place::zone).thenComparing(Place::owner);

    public static Place of(NameState name) {
      return new Place(name.zone().orElseThrow().name(), name.owner());
    }

    /// The form for page tokens.
    public String text() {
      return zone + "\n" + owner;
    }

    public static Place parse(String text) {
      int split = text.indexOf('\n');
      if (split < 0) {
        throw new IllegalArgumentException("not a position in a scan: " + text);
      }
      return new Place(
          DomainName.of(text.substring(0, split)),
          DomainName.ofEndpoint(text.substring(split + 1)));
    }
  }

  private final Zones zones;
  private final List<Scope> scopes;
  private final List<Scope> readable;
  private final ZoneViews views;
  private final WaitingNames waiting;
  private final State state;
  private final Drain drain;
  private final boolean isPreview;
  private final DrainedValues drained;

  /// The causes of one slice of `listed`, so that no copy of a whole large store is made.
  private Optional<DrainCauses> causes = Optional.empty();

  private Optional<OldDrainCauses> oldCauses = Optional.empty();
  private List<NameState> listed = List.of();
  private long concerned;
  private int longestTtlSeconds;

  /// @param drain the scan is a preview if `state` has no drain with this id
  /// @param readable the scopes that the caller may read; other names are left out
  /// @param views decide whether clients get the addresses that a zone has within another zone
  public DrainScan(
      WaitingNames waiting,
      State state,
      Instant now,
      Drain drain,
      List<Scope> readable,
      ZoneViews views) {
    this.views = views;
    this.zones = state.zones();
    this.scopes = drain.scopes();
    this.readable = readable;
    this.waiting = waiting;
    this.state = state.at(now).with(state.drains().with(drain));
    this.drain = drain;
    this.isPreview = state.drains().find(drain.id()).isEmpty();
    this.drained = new DrainedValues(this.state, drain);
  }

  /// Whether some name may lie in both scopes.
  public static boolean overlap(Scope one, Scope other, Zones zones) {
    return one.covers(other)
        || other.covers(one)
        || one instanceof Scope.Suffix(DomainName first) && other.covers(first, zones)
        || other instanceof Scope.Suffix(DomainName second) && one.covers(second, zones);
  }

  /// The first `most` names after a position that answer with a drained address.
  public List<NameState> remaining(Optional<Place> after, int most) {
    concerned = 0;
    longestTtlSeconds = 0;
    List<NameState> found = new ArrayList<>();
    Map<DomainName, Zone> later =
        after.map(place -> zones.byName().tailMap(place.zone(), true)).orElse(zones.byName());
    for (Zone zone : later.values()) {
      if (found.size() < most && touches(scopes, zone) && touches(readable, zone)) {
        Optional<Place> start = after.filter(place -> place.zone().equals(zone.name()));
        for (SortedTable<DomainName, Endpoint> part : AddressIndex.candidates(zone, drain)) {
          if (found.size() < most) {
            scan(
                zone,
                start.map(place -> part.tailMap(place.owner(), false)).orElse(part),
                found,
                most);
          }
        }
      }
    }
    listed = found;
    return found;
  }

  private void scan(Zone zone, Map<DomainName, Endpoint> part, List<NameState> found, int most) {
    UnaryOperator<DomainName> withSide = withSide(zone);
    Predicate<DomainName> isWanted =
        within(scopes, zone).and(within(readable, zone)).and(this::isAnswered);
    for (Map.Entry<DomainName, Endpoint> entry : part.entrySet()) {
      NameState name =
          new NameState(entry.getKey(), Optional.of(zone), Optional.of(entry.getValue()));
      int liveTtl = drained.answeredTtl(name, name.contents());
      int ttl = Math.max(liveTtl, drained.earlierTtl(name));
      if (ttl != DrainedValues.NO_TTL && isWanted.test(withSide.apply(entry.getKey()))) {
        concerned++;
        longestTtlSeconds = Math.max(longestTtlSeconds, ttl);
        if (liveTtl != DrainedValues.NO_TTL) {
          found.add(new NameState(withSide.apply(name.owner()), name.zone(), name.endpoint()));
          if (found.size() == most) {
            return;
          }
        }
      }
    }
  }

  private boolean touches(List<Scope> some, Zone zone) {
    Scope whole = new Scope.OneZone(zone.name());
    return some.stream().anyMatch(scope -> overlap(scope, whole, zones));
  }

  private Predicate<DomainName> within(List<Scope> some, Zone zone) {
    Scope whole = new Scope.OneZone(zone.name());
    return some.stream().anyMatch(scope -> scope.covers(whole))
        ? _ -> true
        : owner -> some.stream().anyMatch(scope -> scope.covers(owner, zones));
  }

  private UnaryOperator<DomainName> withSide(Zone zone) {
    DomainName next = zones.apexes().higher(zone.name());
    return next == null || !next.isWithin(zone.name())
        ? owner -> owner
        : owner -> zones.nameIn(zone.name(), owner);
  }

  /// A zone keeps the endpoints that a zone within it hides. Outsiders get them if that zone is
  /// private, unless they are glue.
  private boolean isAnswered(DomainName owner) {
    return !owner.isOuterSide()
        || views.all().stream()
            .map(view -> view.zones().get().at(owner.plain()))
            .filter(it -> it.zone().map(Zone::name).equals(Optional.of(owner.outerZone())))
            .anyMatch(it -> it.contents().has(RecordType.A) || it.contents().has(RecordType.AAAA));
  }

  /// @param all the result of the last call of [#remaining], which must have covered all names
  /// @param progressOnly whether to stop at the first pending name
  public DrainSummary summary(List<NameState> all, boolean progressOnly) {
    Map<DrainCause, Long> counts = new EnumMap<>(DrainCause.class);
    long pending = 0;
    Optional<Deadline> deadline = CallDeadline.ofThisCall();
    for (NameState name : all) {
      // A client repeats a slow call, and its earlier attempts must not compete with the new one.
      if (deadline.filter(Deadline::isExpired).isPresent()) {
        throw new Failure.TooLate(
                Plural.format("The scan of %d {name|names} did not finish in time", all.size()))
            .toException();
      }
      // While one plan only waits for an enactor, the others count as waiting without a dry run.
      DrainCauses.Finding finding =
          finding(name, !counts.containsKey(DrainCause.DRAIN_CAUSE_WAITING_FOR_ENACTOR));
      counts.merge(finding.cause(), 1L, Long::sum);
      pending += finding.isPending() ? 1 : 0;
      if (progressOnly && pending > 0) {
        break;
      }
    }
    DrainSummary.Builder summary =
        DrainSummary.newBuilder()
            .setConcernedCount(concerned)
            .setLongestTtlSeconds(longestTtlSeconds)
            .setRemainingCount(all.size())
            .setPendingCount(pending)
            .setPartial(
                !scopes.stream()
                    .allMatch(scope -> readable.stream().anyMatch(own -> own.covers(scope))));
    counts.forEach((cause, count) -> summary.addCausesBuilder().setCause(cause).setCount(count));
    return summary.build();
  }

  /// @param name one of those that [#remaining] has returned
  public UndrainedName message(NameState name) {
    DrainCauses.Finding finding = finding(name, true);
    return UndrainedName.newBuilder()
        .setName(name.owner().toString())
        .addAllAddresses(DrainCauses.texts(name, set -> drained.in(name, set)))
        .setCause(finding.cause())
        .setRule(finding.rule())
        .setDetail(finding.detail().get())
        .addAllExpected(finding.expected())
        .build();
  }

  private DrainCauses.Finding finding(NameState name, boolean tryPlan) {
    if (!name.pools().isEmpty()) {
      if (oldCauses.isEmpty()) {
        oldCauses =
            Optional.of(
                new OldDrainCauses(
                    waiting,
                    state,
                    state.clock(),
                    new DrainedAddresses(drain.networks()),
                    isPreview));
      }
      return oldCauses.get().of(name, tryPlan);
    }
    if (causes.filter(it -> it.covers(name)).isEmpty()) {
      int first =
          Collections.binarySearch(listed, name, Comparator.comparing(Place::of, Place.ORDER));
      List<NameState> slice =
          listed.subList(first, Math.min(listed.size(), first + AnswerIndex.SLICE));
      causes = Optional.of(new DrainCauses(state, drain, slice, isPreview));
    }
    return causes.get().of(name);
  }
}
