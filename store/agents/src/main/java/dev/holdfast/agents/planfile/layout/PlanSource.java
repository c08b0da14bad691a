package dev.holdfast.agents.planfile.layout;

import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/// The plan files that a user has named, with the flags that decide how they are read.
///
/// @param path a plan file, a directory of plan files, or a configuration file of octoDNS
/// @param octodnsRoot the directory in which octoDNS runs; the paths of its configuration start
///   there
/// @param defaultTtlSeconds for record sets without a TTL, where no configuration has `default_ttl`
/// @param skipsInvalid whether a YAML entry with an error is left out with a remark
/// @param keepsNameServers whether the NS records of an apex are left out, so that the live ones
///   stay
/// @param number gives the files their order, in place of a [NumberFile] or a commit
/// @param autoPtrZones the reverse zones of a directory that get derived PTR records
public record PlanSource(
    Path path,
    Path octodnsRoot,
    OptionalInt defaultTtlSeconds,
    boolean skipsInvalid,
    boolean keepsNameServers,
    OptionalLong number,
    Naming naming,
    Set<DomainName> autoPtrZones) {

  /// Which zone files of a directory are read. Each constant adds to the one before it.
  public enum Naming {
    /// `ZONE.zone`.
    EXTENSIONS,
    /// Each [BindFile] that is named after its zone.
    BIND,
    /// The reverse files whose SOA names their zone.
    SOA
  }

  public PlanSource(
      Path path,
      Path octodnsRoot,
      OptionalInt defaultTtlSeconds,
      boolean skipsInvalid,
      boolean keepsNameServers,
      OptionalLong number) {
    this(
        path,
        octodnsRoot,
        defaultTtlSeconds,
        skipsInvalid,
        keepsNameServers,
        number,
        Naming.EXTENSIONS,
        Set.of());
  }

  public PlanSource(
      Path path, Path octodnsRoot, OptionalInt defaultTtlSeconds, boolean skipsInvalid) {
    this(path, octodnsRoot, defaultTtlSeconds, skipsInvalid, false, OptionalLong.empty());
  }

  public static PlanSource of(Path path) {
    return new PlanSource(path, Path.of(""), OptionalInt.empty(), false);
  }

  public PlanSource absolute() {
    return new PlanSource(
        path.toAbsolutePath(),
        octodnsRoot.toAbsolutePath(),
        defaultTtlSeconds,
        skipsInvalid,
        keepsNameServers,
        number,
        naming,
        autoPtrZones);
  }

  public PlanSource with(Naming other) {
    return new PlanSource(
        path,
        octodnsRoot,
        defaultTtlSeconds,
        skipsInvalid,
        keepsNameServers,
        number,
        other,
        autoPtrZones);
  }

  public PlanSource withAutoPtr(Set<DomainName> zones) {
    return new PlanSource(
        path,
        octodnsRoot,
        defaultTtlSeconds,
        skipsInvalid,
        keepsNameServers,
        number,
        naming,
        zones);
  }

  public YamlOptions options() {
    return new YamlOptions(
        defaultTtlSeconds.orElse(YamlOptions.DEFAULT_TTL_SECONDS),
        false,
        skipsInvalid,
        false,
        keepsNameServers,
        path,
        List.of());
  }
}
