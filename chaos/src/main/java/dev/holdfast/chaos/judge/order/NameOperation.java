package dev.holdfast.chaos.judge.order;

import java.time.Duration;

/// An operation at one name.
///
/// @param must whether it certainly happened; one of unknown outcome may have, at any moment after
///   its start
/// @param text for violations
record NameOperation(
    Duration invoked, Duration returned, boolean must, NameStep step, String text) {}
