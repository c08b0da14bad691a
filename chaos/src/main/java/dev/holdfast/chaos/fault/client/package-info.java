/// Faults of the programs that use the store: enactors that are paused, slow or started twice, slow
/// or late planners, and writers that repeat requests. None of them changes a node.
package dev.holdfast.chaos.fault.client;
