/// Deletes directories with their contents. Nodes, commands, the model checker and the tests all
/// use this package, so it depends on nothing but the JDK.
///
/// Invariant: a symbolic link is deleted itself, and never followed.
package dev.holdfast.file;
