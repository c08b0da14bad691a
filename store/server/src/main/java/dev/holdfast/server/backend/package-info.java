/// The service for the health of backends: planners report their checks, and operators list the
/// health states with their pools and their history. The package `refresh` lets answers follow the
/// health states.
///
/// Invariant: health states come from the replicated state alone. The history and the indexes here
/// belong to one node, which starts without them.
package dev.holdfast.server.backend;
