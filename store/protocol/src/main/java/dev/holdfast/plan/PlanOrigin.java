package dev.holdfast.plan;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.ManualChanges;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.source.SourceFiles;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where the contents of a plan come from.
///
/// @param planner the name of the planner that made the plan; empty if it is not known
/// @param files from which the planner made it
/// @param keepsHandEdits whether it only repeats changes that were overtaken by manual changes, and
///   leaves those in force
/// @param statesDefinitions whether its maker knows definitions, so that a name without one is
///   static
/// @param sourceFiles present if the plan moves the heads of a source
/// @param atomicity present if no part of the plan may go live without the rest
public record PlanOrigin(
    Source source,
    String planner,
    FilesVersion files,
    boolean keepsHandEdits,
    @Since(value = Feature.DEFINITIONS, dispensable = true) boolean statesDefinitions,
    @Since(Feature.SOURCES) Optional<SourceFiles> sourceFiles,
    @Since(Feature.ATOMIC_PLANS) Optional<Atomicity> atomicity) {

  /// The origin of a plan that no planner made.
  public static final PlanOrigin OTHER =
      new PlanOrigin(Source.OTHER, "", FilesVersion.UNKNOWN, false);

  private static final Pattern RELEASED_REASON =
      Pattern.compile("(?:(plan files)|health checks) in .*, version ([0-9a-f]{16})");

  /// What has caused a plan.
  public enum Source {
    /// A planner follows its plan files.
    FILES,
    /// A planner follows health checks, and changes nothing but the addresses of pools.
    HEALTH,
    /// A person or another program. Planners treat such a plan as a manual change.
    OTHER
  }

  public PlanOrigin {
    files = new FilesVersion(files.digest(), files.since(), sourceFiles.isPresent());
  }

  /// The origin of a plan that is not atomic.
  public PlanOrigin(
      Source source,
      String planner,
      FilesVersion files,
      boolean keepsHandEdits,
      boolean statesDefinitions,
      Optional<SourceFiles> sourceFiles) {
    this(source, planner, files, keepsHandEdits, statesDefinitions, sourceFiles, Optional.empty());
  }

  public PlanOrigin(
      Source source,
      String planner,
      FilesVersion files,
      boolean keepsHandEdits,
      boolean statesDefinitions) {
    this(source, planner, files, keepsHandEdits, statesDefinitions, Optional.empty());
  }

  public PlanOrigin(Source source, String planner, FilesVersion files, boolean keepsHandEdits) {
    this(source, planner, files, keepsHandEdits, false);
  }

  /// The origin of a plan that was opened by this change.
  ///
  /// Planners of releases before format 6 state no origin, and no plan has one while a cluster uses
  /// an older format. For these plans only, it is read from the reason that planners give.
  public static PlanOrigin of(Optional<PlanOrigin> stated, Change opened) {
    return stated.orElseGet(() -> ofReleasedPlanner(opened));
  }

  private static PlanOrigin ofReleasedPlanner(Change opened) {
    Matcher parts = RELEASED_REASON.matcher(opened.reason());
    if (!parts.matches()) {
      return OTHER;
    }
    Source source = parts.group(1) == null ? Source.HEALTH : Source.FILES;
    long digest = HexFormat.fromHexDigitsToLong(parts.group(2));
    return new PlanOrigin(source, "", new FilesVersion(digest, opened.revision()), false);
  }

  /// Whether the plan states what plan files want, so that it is no manual change.
  public boolean followsFiles() {
    return isPlanner() || sourceFiles.isPresent();
  }

  public PlanOrigin with(Atomicity status) {
    return new PlanOrigin(
        source,
        planner,
        files,
        keepsHandEdits,
        statesDefinitions,
        sourceFiles,
        Optional.of(status));
  }

  /// This origin for a new plan, which is atomic if `isAtomic` is true.
  public PlanOrigin atomicIf(boolean isAtomic) {
    return isAtomic ? with(Atomicity.PENDING) : this;
  }

  public boolean isPlanner() {
    return source != Source.OTHER;
  }

  public ManualChanges handEdits() {
    return sourceFiles.isPresent() ? ManualChanges.BY_RECORD_SET : ManualChanges.BY_NAME;
  }
}
