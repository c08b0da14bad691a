package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.cluster.Cluster;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.chaos.simulation.judge.ReferenceReplica;

/// What all processes of one simulation share.
///
/// @param behaviour how they behave in this run
public record Environment(
    Timeline timeline,
    Cluster cluster,
    ReferenceReplica witness,
    Tally tally,
    EventLog eventLog,
    ProcessBehaviour behaviour,
    PlanSources sources) {}
