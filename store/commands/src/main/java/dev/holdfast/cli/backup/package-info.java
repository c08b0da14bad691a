/// Commands that save, check and restore backups, and export and import all zones as zone files.
///
/// Invariant: a file or directory under the name that was asked for is whole, and nothing is ever
/// written over.
package dev.holdfast.cli.backup;
