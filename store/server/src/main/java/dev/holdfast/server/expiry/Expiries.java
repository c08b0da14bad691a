package dev.holdfast.server.expiry;

import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Token;
import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.SavedBackup;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.ExpiryKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides what runs out, and from when it needs attention. `docs/tasks/security.md` describes
/// these rules.
public final class Expiries {
  static final int MAX_PER_KIND = 100;

  /// Long enough for a job that runs once a month.
  private static final Duration RECENT = Duration.ofDays(35);

  private static final Duration LISTED_AFTER_END = Duration.ofDays(7);

  /// For this long after a renewal, calls with the old certificate may still arrive.
  private static final Duration CHANGE_OVER = Duration.ofMinutes(1);

  private static final Duration STILL_IN_USE = Duration.ofMinutes(10);
  private static final Duration LAST_DAY = Duration.ofDays(1);
  private static final Comparator<Expiry> MOST_URGENT_FIRST =
      Comparator.comparing((Expiry it) -> !it.getNeedsAttention())
          .thenComparing(it -> !it.hasWarnsAt())
          .thenComparingLong(it -> it.getEndsAt().getSeconds())
          .thenComparing(Expiry::getKind)
          .thenComparing(Expiry::getName);

  private final State state;
  private final Instant storeTime;
  private final Instant timeOfDay;

  /// The callers that run a planner or an enactor. Their credentials are never meant to run out.
  private final Set<String> agents = new HashSet<>();

  private final List<Expiry> all = new ArrayList<>();

  Expiries(State state, Instant storeTime, Instant timeOfDay) {
    this.state = state;
    this.storeTime = storeTime;
    this.timeOfDay = timeOfDay;
    state.planners().byKey().keySet().forEach(key -> agents.add(Reporter.of(key).caller()));
    state.access().grants().keySet().stream()
        .filter(grant -> grant.role() == Role.ENACTOR)
        .forEach(grant -> agents.add(grant.principal().name()));
  }

  /// The entries that `isWanted` accepts, the most urgent first, and only one for each kind and
  /// name.
  public List<Expiry> select(Predicate<Expiry> isWanted) {
    Map<ExpiryKind, Set<String>> names = new EnumMap<>(ExpiryKind.class);
    List<Expiry> selected = new ArrayList<>();
    for (Expiry expiry : all.stream().filter(isWanted).sorted(MOST_URGENT_FIRST).toList()) {
      Set<String> ofKind = names.computeIfAbsent(expiry.getKind(), _ -> new HashSet<>());
      if (ofKind.size() < MAX_PER_KIND && ofKind.add(expiry.getName())) {
        selected.add(expiry);
      }
    }
    return selected;
  }

  /// The time by the clock with which things of this kind expire.
  public Instant now(ExpiryKind kind) {
    return kind == ExpiryKind.EXPIRY_KIND_TOKEN || kind == ExpiryKind.EXPIRY_KIND_KEY
        ? storeTime
        : timeOfDay;
  }

  Expiries withCertificates(List<CertificateUse> ofAllMembers) {
    Map<String, SortedMap<Validity, CertificateUse>> byCaller = new HashMap<>();
    for (CertificateUse use : ofAllMembers) {
      if (use.kind() == ExpiryKind.EXPIRY_KIND_CALLER) {
        byCaller
            .computeIfAbsent(use.name(), _ -> new TreeMap<>())
            .merge(use.validity(), use, CertificateUse::with);
      } else {
        add(entry(use.kind(), use.name(), use.validity()), Optional.of(use.validity().warnsAt()));
      }
    }
    byCaller.values().forEach(uses -> addCaller(List.copyOf(uses.values())));
    return this;
  }

  /// An older certificate counts only while it stays in use, as on a machine that a renewal has
  /// missed.
  private void addCaller(List<CertificateUse> oldestFirst) {
    CertificateUse newest = oldestFirst.getLast();
    for (CertificateUse use : oldestFirst) {
      boolean counts =
          use.equals(newest)
              ? use.last().plus(RECENT).isAfter(timeOfDay)
              : use.last().isAfter(newest.first().plus(CHANGE_OVER))
                  && use.last().plus(STILL_IN_USE).isAfter(timeOfDay);
      if (counts) {
        addCredential(
            use.kind(),
            use.name(),
            use.name(),
            use.validity(),
            warning(use.name(), use.validity())
                .map(usual ->
                    oldestFirst.size() > 1 ? usual : withADaysNotice(usual, use.validity())));
      }
    }
  }

  Expiries withTokens() {
    Map<Principal, Instant> lastIssued = new HashMap<>();
    Collection<Token> tokens = state.access().tokens().values();
    tokens.forEach(token ->
        lastIssued.merge(
            token.principal(),
            token.by().at(),
            BinaryOperator.maxBy(Comparator.<Instant>naturalOrder())));
    for (Token token : tokens) {
      token
          .expiresAt()
          .ifPresent(end ->
              addToken(
                  token, new Validity(token.by().at(), end), lastIssued.get(token.principal())));
    }
    return this;
  }

  /// A successor replaces a short-lived token. Other tokens of one principal may serve different
  /// programs, so each counts until it is revoked.
  private void addToken(Token token, Validity validity, Instant lastIssued) {
    boolean isReplaced = validity.isShort() && lastIssued.isAfter(validity.begin());
    addCredential(
        token.tsig().isPresent() ? ExpiryKind.EXPIRY_KIND_KEY : ExpiryKind.EXPIRY_KIND_TOKEN,
        token.id(),
        token.principal().name(),
        validity,
        isReplaced ? Optional.empty() : warning(token.principal().name(), validity));
  }

  private Optional<Instant> warning(String principal, Validity validity) {
    return validity.isShort() && !agents.contains(principal)
        ? Optional.empty()
        : Optional.of(validity.warnsAt());
  }

  /// Until a renewal shows that a tool looks after a certificate, an operator needs a whole day's
  /// notice.
  private static Instant withADaysNotice(Instant usual, Validity validity) {
    return validity.length().compareTo(LAST_DAY) < 0
        ? usual
        : Collections.min(List.of(usual, validity.end().minus(LAST_DAY)));
  }

  private void addCredential(
      ExpiryKind kind,
      String name,
      String principal,
      Validity validity,
      Optional<Instant> warnsAt) {
    Instant listedUntil =
        warnsAt.isPresent() ? validity.end().plus(LISTED_AFTER_END) : validity.end();
    if (now(kind).isBefore(listedUntil) && hasAccess(principal)) {
      add(entry(kind, name, validity).setPrincipal(principal), warnsAt);
    }
  }

  private boolean hasAccess(String principal) {
    return !state.access().enabled()
        || (Principal.isName(principal)
            && state.access().of(new Principal(principal)).findAny().isPresent());
  }

  /// @param started when this node started
  Expiries withBackup(String cluster, Optional<Duration> maxAge, Instant started) {
    Optional<Instant> last = state.counters().lastBackup().map(SavedBackup::takenAt);
    boolean isExpected =
        maxAge.isPresent() && state.has(Feature.BACKUPS) && !state.zones().byName().isEmpty();
    if (last.isPresent() || isExpected) {
      Expiry.Builder entry =
          Expiry.newBuilder().setKind(ExpiryKind.EXPIRY_KIND_BACKUP).setName(cluster);
      Optional<Instant> overdue = maxAge.map(last.orElseGet(() -> inUseSince(started))::plus);
      last.map(TimeMessages::message).ifPresent(entry::setBeganAt);
      overdue.map(TimeMessages::message).ifPresent(entry::setEndsAt);
      add(entry, overdue);
    }
    return this;
  }

  /// The store does not record its own age. A restart resets the uptime, and a busy cluster soon
  /// drops its first audit entries, so the oldest of several signs counts.
  private Instant inUseSince(Instant started) {
    return Stream.concat(
            state.audit().entries().values().stream().limit(1).map(entry -> entry.at()),
            state.access().grants().values().stream().map(by -> by.at()))
        .reduce(started, BinaryOperator.minBy(Comparator.<Instant>naturalOrder()));
  }

  private static Expiry.Builder entry(ExpiryKind kind, String name, Validity validity) {
    return Expiry.newBuilder()
        .setKind(kind)
        .setName(name)
        .setBeganAt(TimeMessages.message(validity.begin()))
        .setEndsAt(TimeMessages.message(validity.end()));
  }

  private void add(Expiry.Builder entry, Optional<Instant> warnsAt) {
    warnsAt.ifPresent(at ->
        entry
            .setWarnsAt(TimeMessages.message(at))
            .setNeedsAttention(!now(entry.getKind()).isBefore(at)));
    all.add(entry.build());
  }
}
