/// Turns the reports of planners into stored verdicts.
///
/// Only a new result or a lost vote changes a verdict. The expiry of a report, the start of a
/// planner, an election and a restore do not. [Voting] has the events that reach a ballot, and
/// [dev.holdfast.backend.Ballot] has the rules for one vote.
package dev.holdfast.protocol.verdicts;
