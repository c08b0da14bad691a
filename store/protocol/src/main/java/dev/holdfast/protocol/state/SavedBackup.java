package dev.holdfast.protocol.state;

import java.time.Instant;

/// A backup that its receiver has checked and stored.
///
/// @param revision the revision of the store that the backup contains
/// @param takenAt when that revision was current
public record SavedBackup(long revision, Instant takenAt) {}
