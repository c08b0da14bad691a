/// Replaces files atomically, and deletes directories with their contents. Nodes, commands, the
/// model checker and the tests all use this package, so it depends on nothing but the JDK.
///
/// Invariants: a replaced file has its complete old or its complete new content, and a deletion
/// never follows a symbolic link.
package dev.holdfast.file;
