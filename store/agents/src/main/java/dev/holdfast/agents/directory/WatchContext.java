package dev.holdfast.agents.directory;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;

/// The settings and services that all parts of a [WatchedDirectory] share. Tests replace the clock,
/// and delay `stamps` to stand for a file system that hangs.
///
/// @param settle how long a file that was written in place must stay unchanged
record WatchContext(
    Duration settle, InstantSource clock, FileEvents events, Function<Path, FileStamp> stamps) {

  FileStamp stamp(Path file) {
    return stamps.apply(file);
  }
}
