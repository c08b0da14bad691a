/// Backups: the whole state of one moment in one file, and new clusters made from it.
///
/// [dev.holdfast.replica.backup.BackupWriter] writes an immutable state while the store continues.
/// [dev.holdfast.replica.backup.BackupReader] accepts a file only when its digest is right, every
/// record can be read, and the state has the hash in the file. [dev.holdfast.replica.backup.Seed]
/// makes the data directory of a new cluster's node from it.
///
/// Invariant: a restored state equals the saved one, and nodes of the new cluster never connect to
/// those of the old.
package dev.holdfast.replica.backup;
