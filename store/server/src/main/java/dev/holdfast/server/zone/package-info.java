/// The services for zones and their live record sets: creating, importing and exporting zones, and
/// reading, writing and watching records without a plan. The package `plan` has the writes by
/// plans.
///
/// Invariant: a list and a watch of record sets select their endpoints by the same
/// `EndpointSelection`, so that a watch can continue a list.
package dev.holdfast.server.zone;
