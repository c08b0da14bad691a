/// `up` and `down`: a whole cluster on this machine, as processes of its own.
///
/// [dev.holdfast.cli.local.Up] prepares a data directory, starts the processes through
/// [dev.holdfast.cli.local.Jvm], waits for them and prints their addresses. Each node is a process,
/// and [dev.holdfast.cli.local.RunLocalAgents] is the process of all other programs.
/// [dev.holdfast.cli.local.ProcessStopper] stops them in order, for `down` and Ctrl-C.
/// [dev.holdfast.cli.running.StateFile] records each process as soon as it runs.
///
/// Invariant: nothing is ended, deleted or overwritten here that `up` has not made itself.
package dev.holdfast.cli.local;
