/// Drains: networks that operators have taken out of all pools.
///
/// A drain is a fact, as the health of a backend is. It changes nothing that is wanted, and answers
/// follow its start and its end through the same refresh as in a failover.
package dev.holdfast.drain;
