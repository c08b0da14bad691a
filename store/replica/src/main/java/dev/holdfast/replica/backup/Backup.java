package dev.holdfast.replica.backup;

import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;

/// A backup that was read completely and whose digests are right.
///
/// @param stateHash the hash that `status --hash` printed for that state
/// @param digest of the file
/// @param octets of the file
public record Backup(
    BackupManifest manifest, State state, Digest stateHash, Digest digest, long octets) {}
