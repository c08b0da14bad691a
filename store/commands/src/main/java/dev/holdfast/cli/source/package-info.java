/// `holdfast source`: lists the newest plan files of each team as the store has them, accepts a
/// version that is not newer, sets the production branch, and forgets a source.
///
/// These commands change no record. A planner makes an accepted version live by an ordinary plan.
package dev.holdfast.cli.source;
