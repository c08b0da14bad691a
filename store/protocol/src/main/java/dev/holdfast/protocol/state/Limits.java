package dev.holdfast.protocol.state;

import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The limits on the durations and sizes in a command. Like the limits on the contents of the store
/// in [Limit], they are part of the protocol, and change only with the format version.
public final class Limits {

  /// The longest time a claim may last.
  public static final Duration MAX_CLAIM = Duration.ofDays(7);

  /// An open plan is idle if nothing was added to it for this long. Idle plans are abandoned when a
  /// limit is reached.
  public static final Duration IDLE_PLAN = Duration.ofMinutes(10);

  /// How many replies are remembered, so that a repeated request is not carried out twice. A
  /// cluster under full load needs about eight seconds for this many requests, which is longer than
  /// a caller needs to notice a lost leader or a lost response.
  public static final int REMEMBERED_REQUESTS = 100_000;

  /// How long a reply is remembered, in stamped time.
  public static final Duration REQUEST_MEMORY = Duration.ofMinutes(15);

  /// The longest time a command may name. Stamps plus durations must stay within what an instant
  /// can hold, or one command could stop every node that applies it.
  public static final Duration MAX_DURATION = Duration.ofDays(366);

  /// The backends in a whole report of a planner, or in one part of a report.
  public static final int REPORTED_BACKENDS = 10_000;

  /// The pools that a report names for one backend.
  public static final int POOLS_OF_BACKEND = 10;

  /// The greatest weight of a backend in a report.
  public static final int WEIGHT = 65_535;

  /// The characters of texts in a report.
  public static final int PLANNER_NAME = 255;

  public static final int CHECK = HealthCheck.MAX_KEY;

  /// The most addresses that a planner reports for one name.
  public static final int FOUND_ADDRESSES = 1_000;

  /// How many addresses of each family an ALIAS takes from a target outside the store. No plan
  /// shows them in advance, so its memory is reserved for this many.
  public static final int ADDRESSES_OF_OUTSIDE_TARGET = 32;

  public static final int PROBLEM = 200;
  public static final int POOL_NAME = 400;

  /// The validity of an override that lets DHCP leases end for good.
  public static final Duration WITHOUT_END = Duration.ofSeconds(Long.MAX_VALUE);

  private static final Pattern TARGET_NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,62}");

  private Limits() {}

  static void checkText(String what, String text, int least, int most) {
    if (text.length() < least || text.length() > most || text.chars().anyMatch(c -> c < ' ')) {
      throw new IllegalArgumentException(
          "%s has %d characters; it must have %d to %d, without control characters"
              .formatted(what, text.length(), least, most));
    }
  }

  static void checkDuration(String what, Duration duration) {
    if (duration.isNegative() || duration.compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException(
          "%s is %s; it must be from 0 to %d days"
              .formatted(what, duration, MAX_DURATION.toDays()));
    }
  }

  static void checkClaim(Duration validFor) {
    if (validFor.compareTo(Duration.ofSeconds(1)) < 0 || validFor.compareTo(MAX_CLAIM) > 0) {
      throw new IllegalArgumentException(
          "a claim is valid for %s; it must be from 1 second to %d days"
              .formatted(validFor, MAX_CLAIM.toDays()));
    }
  }

  static void checkReport(String planner, List<Backend> backends) {
    checkText("the name of a planner", planner, 1, PLANNER_NAME);
    if (backends.size() > REPORTED_BACKENDS
        || backends.stream().map(Backend::check).distinct().count() < backends.size()) {
      throw new IllegalArgumentException(
          "a report has %d backends; it must name at most %d, each once"
              .formatted(backends.size(), REPORTED_BACKENDS));
    }
  }

  static void checkRemoved(List<Backend> backends, List<String> removed) {
    removed.forEach(check -> checkText("a check", check, 1, CHECK));
    int count = backends.size() + removed.size();
    if (count > REPORTED_BACKENDS
        || Stream.concat(backends.stream().map(Backend::check), removed.stream()).distinct().count()
            < count) {
      throw new IllegalArgumentException(
          "a part of a report changes or removes %d backends; it must name at most %d, each once"
              .formatted(count, REPORTED_BACKENDS));
    }
  }

  static void checkOverride(
      List<String> rules, List<DomainName> endpoints, Duration validFor, int uses) {
    if (rules.isEmpty() || endpoints.isEmpty() || uses < 1) {
      throw new IllegalArgumentException("an override needs rules, names and at least 1 use");
    }
    if (!validFor.equals(WITHOUT_END)) {
      checkValidity("an override", validFor);
    } else if (!rules.equals(List.of(NeverEmpty.RULE))
        && !rules.equals(List.of(Guards.FAIL_CLOSED))) {
      throw new IllegalArgumentException(
          "only an override of never-empty or fail-closed can be without end");
    }
  }

  static void checkValidity(String of, Duration duration) {
    if (!duration.isPositive()) {
      throw new IllegalArgumentException("the validity of %s must be positive".formatted(of));
    }
    checkDuration("the validity of " + of, duration);
  }

  static void checkTargetName(String name) {
    if (!TARGET_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'%s' is no target's name; it has 1 to 63 of a-z, 0-9, '.', '_', '-', the first of them a"
                  .formatted(name)
              + " letter or a digit");
    }
  }
}
