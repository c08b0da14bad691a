/// Starts, watches and stops other programs.
///
/// A [Program] describes what to start and where its output goes. It either runs to its end and
/// returns a result, or starts a [ChildProcess] that the caller watches and stops. [JavaCommand]
/// builds the command line of another JVM.
///
/// The `holdfast` command, the model checker, the fault injection and the tests all use this
/// package, so it depends on nothing but the JDK. `TidyTest` fails if other code starts a process
/// by itself.
///
/// Invariant: when a method that stops or kills a process returns, that process has ended, even if
/// the calling thread was interrupted.
package dev.holdfast.process;
