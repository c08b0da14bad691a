package dev.holdfast.server.config;

import java.nio.file.Path;

/// A value as written in one of the sources.
///
/// @param path of the value, such as `members[1].grpc`
/// @param directory to resolve relative paths in
record RawValue(Key<?> key, String path, String text, Origin origin, Path directory) {}
