package dev.holdfast.dns.namedconf;

import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Finds the files that a configuration names. Its paths are those of BIND's machine, but the user
/// may have a copy: `/etc/bind` as `~/bind`, or the whole server below `/backup`.
///
/// One [Move] applies to the whole configuration. A search for each file by itself could prefer a
/// stale `/etc/bind/db.eu` to the `/var/lib/bind/db.eu` that BIND uses. The first include with an
/// absolute path decides, or else the zone files together:
///
/// 1. If one of these paths is below the configuration's directory, nothing has moved.
/// 2. Otherwise the move wins under which most of the files exist.
/// 3. If as many exist without a move, the move needs more evidence: the original has a
///    configuration of the same name, or the copy has the complete paths, as a chroot does.
///
/// A file below the moved directory is never read from its original place, so a copy on BIND's own
/// machine does not mix two versions.
final class BindTree {

  /// The files below `from` are below `to`.
  private record Move(Path from, Path to) {

    Path appliedTo(Path path) {
      return path.startsWith(from) ? to.resolve(from.relativize(path)) : path;
    }

    /// If `/etc/bind` is at `/backup/etc/bind`, then `/var` may be at `/backup/var`.
    Optional<Move> wider() {
      Move wide = this;
      while (wide.from.getFileName() != null
          && wide.from.getFileName().equals(wide.to.getFileName())) {
        wide = new Move(wide.from.getParent(), wide.to.getParent());
      }
      return Optional.of(wide).filter(it -> !it.equals(this));
    }
  }

  private static final Pattern GLOB = Pattern.compile(".*[*?\\[].*");

  /// How many files suggest moves. All files then vote on them.
  private static final int SAMPLES = 20;

  private final Path configuration;
  private final Path home;
  private final Move none;

  /// The working directory of BIND. Its start directory is unknown, so that of the configuration
  /// stands for it.
  private Path directory;

  private Optional<Move> move;

  /// With a root that the user has named, there is nothing to decide, and [#named(String)] moves
  /// each absolute path at once. Later it could not be told from a relative one below `home`.
  private final boolean hasRoot;

  /// @param root the directory that stands for `/`, if the user has named one
  BindTree(Path configuration, Optional<Path> root) {
    this.configuration = configuration.toAbsolutePath().normalize();
    this.home = this.configuration.getParent();
    this.none = new Move(home, home);
    this.move = root.map(it -> new Move(home.getRoot(), it.toAbsolutePath().normalize()));
    this.hasRoot = root.isPresent();
    this.directory = home;
  }

  void changeDirectory(Statement option) {
    directory = named(option);
  }

  /// The path on BIND's machine, or below the root that the user has named.
  Path named(Statement statement) {
    try {
      return named(statement.value());
    } catch (InvalidRecordException invalid) {
      throw statement.invalid(invalid.getMessage());
    }
  }

  /// @throws InvalidRecordException if `name` is no path
  Path named(String name) {
    try {
      Path named = directory.resolve(name).normalize();
      return hasRoot && Path.of(name).isAbsolute() ? move.orElseThrow().appliedTo(named) : named;
    } catch (InvalidPathException invalid) {
      throw new InvalidRecordException("the file's name is invalid: " + invalid.getReason());
    }
  }

  /// The files of an include, which may have a glob pattern in its last part.
  List<Path> included(Statement include) {
    Path named = named(include);
    // A relative path that is found beside the configuration says nothing about a move.
    if (!directory.equals(home) || Path.of(include.value()).isAbsolute()) {
      decide(List.of(named));
    }
    Path file = located(named);
    List<Path> matches = matches(file);
    return matches.isEmpty() ? List.of(file) : matches;
  }

  /// Chooses the move by these paths of BIND's machine, unless it is known already.
  void decide(List<Path> named) {
    if (move.isPresent() || named.isEmpty()) {
      return;
    }
    Move best = none;
    if (named.stream().noneMatch(it -> it.startsWith(home))) {
      long most = found(none, named);
      for (Move candidate : candidates(named)) {
        long found = found(candidate, named);
        if (found > most || (found == most && best.equals(none) && isEvident(candidate))) {
          best = candidate;
          most = found;
        }
      }
    }
    // A file elsewhere, such as a key, does not show that the others have stayed too.
    if (!best.equals(none) || named.stream().anyMatch(it -> it.startsWith(home))) {
      move = Optional.of(narrowed(best, named));
    }
  }

  /// A copy of `/etc/bind` at `/tmp/bind` does not show that all of `/etc` is in `/tmp`.
  private Move narrowed(Move wide, List<Path> named) {
    return named.stream().map(wide::appliedTo).anyMatch(it -> it.startsWith(home))
        ? new Move(wide.from().resolve(wide.to().relativize(home)), home)
        : wide;
  }

  private boolean isEvident(Move candidate) {
    return candidate.from().getParent() == null
        || Files.exists(candidate.from().resolve(candidate.to().relativize(configuration)));
  }

  /// Each move under which a sample exists, those that keep more of its path first. Above the
  /// configuration's directory, a file of the same name alone would be a coincidence.
  private Set<Move> candidates(List<Path> named) {
    Set<Move> candidates = new LinkedHashSet<>();
    for (Path path : named.subList(0, Math.min(SAMPLES, named.size()))) {
      for (Path from = path.getRoot();
          !from.equals(path);
          from = from.resolve(path.getName(from.getNameCount()))) {
        boolean isNameAlone = from.equals(path.getParent());
        for (Path to = home; to.getParent() != null; to = to.getParent()) {
          Move candidate = new Move(from, to);
          if ((to.equals(home) || !isNameAlone)
              && !from.equals(to)
              && exists(candidate.appliedTo(path))) {
            candidates.add(candidate);
          }
        }
      }
    }
    return candidates;
  }

  private static long found(Move move, List<Path> named) {
    return named.stream().map(move::appliedTo).filter(BindTree::exists).count();
  }

  /// Where a path of BIND's machine is here.
  Path located(Path named) {
    if (hasRoot || move.isEmpty() || named.startsWith(home)) {
      return named;
    }
    Move chosen = move.get();
    return named.startsWith(chosen.from())
        ? chosen.appliedTo(named)
        : chosen.wider().map(it -> it.appliedTo(named)).filter(BindTree::exists).orElse(named);
  }

  /// Whether the configuration is a copy, and yet `file` is read from where BIND has it.
  boolean isOutsideCopy(Path named) {
    return !hasRoot
        && description().isPresent()
        && !named.startsWith(home)
        && located(named).equals(named);
  }

  /// A sentence about the move, if there is one.
  Optional<String> description() {
    return move.filter(it -> !it.from().equals(it.to()))
        .map(it -> "The files that BIND has in %s are read from %s.".formatted(it.from(), it.to()));
  }

  private static boolean exists(Path file) {
    return Files.exists(file) || !matches(file).isEmpty();
  }

  private static List<Path> matches(Path pattern) {
    String name = String.valueOf(pattern.getFileName());
    List<Path> matches = new ArrayList<>();
    if (GLOB.matcher(name).matches()) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(pattern.getParent(), name)) {
        entries.forEach(matches::add);
      } catch (IOException | PatternSyntaxException _) {
        // The pattern is then reported as a missing file.
      }
    }
    matches.removeIf(it -> it.getFileName().toString().startsWith(".") && !name.startsWith("."));
    return matches.stream().sorted().toList();
  }

  /// Why `file` is no regular file.
  static String missing(Path file) {
    if (Files.exists(file)) {
      return file + " is not a regular file";
    }
    return Files.notExists(file)
        ? "there is no file %s; if BIND's files were copied, copy this one too, or give the copy's top with --bind-root"
            .formatted(file)
        : unreadable(file, new AccessDeniedException(file.toString()));
  }

  static String unreadable(Path file, IOException cause) {
    return cause instanceof AccessDeniedException
        ? "%s cannot be read: permission denied; run the command as a user who may read BIND's files"
            .formatted(file)
        : "%s cannot be read: %s".formatted(file, cause.getMessage());
  }
}
