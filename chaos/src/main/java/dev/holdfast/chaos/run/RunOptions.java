package dev.holdfast.chaos.run;

import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.schedule.Faults;
import dev.holdfast.chaos.fault.schedule.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The options of `holdfast chaos run`.
///
/// @param seed the number from which the schedule is generated
/// @param time how long faults are injected, or how long a soak run lasts
/// @param faults the names of the faults, in any order; empty for all that are possible here
/// @param report the path of the HTML report
/// @param region whether to add the load of `holdfast bench region`
/// @param signed whether to sign the zone, roll its keys, and validate its answers
/// @param staged whether to add a zone with staged rollouts
/// @param accessControl whether to enable it, with the least role for each client
/// @param segment how long faults are injected in each segment of a soak run; empty for other runs
/// @param keep the directory for the records if a check fails
public record RunOptions(
    long seed,
    Duration time,
    List<String> faults,
    Path report,
    boolean region,
    boolean signed,
    boolean staged,
    boolean accessControl,
    Optional<Duration> segment,
    Optional<Path> keep) {

  /// The history of a segment is kept in memory, and the addresses of plans last for an hour and a
  /// half.
  private static final Duration MAX_SEGMENT = Duration.ofHours(1);

  /// It has time for every fault.
  private static final Duration DEFAULT_SEGMENT = Duration.ofMinutes(10);

  /// Each replaced node takes ports that are never used again.
  private static final Duration MAX = Duration.ofDays(7);

  /// A run without access control, which has segments only if it is too long for one.
  public RunOptions(
      long seed,
      Duration time,
      List<String> faults,
      Path report,
      boolean region,
      boolean signed,
      boolean staged,
      Optional<Path> keep) {
    this(seed, time, faults, report, region, signed, staged, false, Optional.empty(), keep);
  }

  public RunOptions {
    if (time.compareTo(MAX) > 0) {
      throw new IllegalArgumentException(
          "--for is %d s, but the maximum is %d days. Make several runs with different seeds instead."
              .formatted(time.toSeconds(), MAX.toDays()));
    }
    if (segment.isEmpty() && time.compareTo(MAX_SEGMENT) > 0) {
      segment = Optional.of(DEFAULT_SEGMENT);
    }
    if (segment.isPresent()) {
      checkSegment(segment.get(), time);
    }
    faults = List.copyOf(faults);
    List<String> unknown = faults.stream().filter(name -> Faults.named(name).isEmpty()).toList();
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "There is no fault '%s'. The faults are: %s."
              .formatted(unknown.getFirst(), names(Faults.all())));
    }
    Duration shortest =
        Schedule.shortest(
            faults.isEmpty()
                ? Faults.all().subList(0, 1)
                : faults.stream().flatMap(name -> Faults.named(name).stream()).toList());
    if (segment.orElse(time).compareTo(shortest) < 0) {
      throw new IllegalArgumentException(
          "%s is %d s, which is too short to inject %s. Set it to %d s or more."
              .formatted(
                  timeOption(segment),
                  segment.orElse(time).toSeconds(),
                  faults.isEmpty() ? "any fault" : String.join(", ", faults),
                  shortest.toSeconds()));
    }
  }

  private static void checkSegment(Duration segment, Duration time) {
    if (segment.compareTo(MAX_SEGMENT) > 0) {
      throw new IllegalArgumentException(
          "--segment is %d s, but the maximum is %d s, because a segment keeps all results in memory until it checks them."
              .formatted(segment.toSeconds(), MAX_SEGMENT.toSeconds()));
    }
    Duration shortest = segment.multipliedBy(Segment.MIN_IN_SOAK);
    if (time.compareTo(shortest) < 0) {
      throw new IllegalArgumentException(
          "--for is %d s, but a soak run needs %d segments to find growth. Set it to %d s or more, or set a shorter --segment."
              .formatted(time.toSeconds(), Segment.MIN_IN_SOAK, shortest.toSeconds()));
    }
  }

  /// The time of one schedule of faults.
  Duration segmentTime() {
    return segment.orElse(time);
  }

  /// The option that sets [#segmentTime], for messages.
  static String timeOption(Optional<Duration> segment) {
    return segment.isPresent() ? "--segment" : "--for";
  }

  static String names(List<Fault> faults) {
    return String.join(", ", faults.stream().map(Fault::name).toList());
  }

  /// The path of the JSON file beside the report.
  public static Path jsonBeside(Path report) {
    String name = report.getFileName().toString();
    return report.resolveSibling(name.replaceFirst("\\.html$", "") + ".json");
  }

  /// The arguments for another process; [#parse] reads them.
  List<String> arguments() {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                Long.toString(seed),
                time.toString(),
                String.join(",", faults),
                report.toAbsolutePath().toString(),
                Boolean.toString(region),
                Boolean.toString(signed),
                Boolean.toString(staged),
                Boolean.toString(accessControl),
                segment.map(Duration::toString).orElse("")));
    keep.ifPresent(directory -> arguments.add(directory.toAbsolutePath().toString()));
    return arguments;
  }

  static RunOptions parse(String[] arguments) {
    return new RunOptions(
        Long.parseLong(arguments[0]),
        Duration.parse(arguments[1]),
        arguments[2].isEmpty() ? List.of() : List.of(arguments[2].split(",")),
        Path.of(arguments[3]),
        Boolean.parseBoolean(arguments[4]),
        Boolean.parseBoolean(arguments[5]),
        Boolean.parseBoolean(arguments[6]),
        Boolean.parseBoolean(arguments[7]),
        arguments[8].isEmpty() ? Optional.empty() : Optional.of(Duration.parse(arguments[8])),
        arguments.length > 9 ? Optional.of(Path.of(arguments[9])) : Optional.empty());
  }
}
