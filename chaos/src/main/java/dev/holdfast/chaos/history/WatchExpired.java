package dev.holdfast.chaos.history;

import java.time.Duration;

/// A node ended a stream of a watch with the error that it no longer has the next changes. The
/// client then knows that it has missed some, and may begin a new watch.
public record WatchExpired(String session, int stream, Duration at) implements Entry {}
