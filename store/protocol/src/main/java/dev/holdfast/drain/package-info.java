/// Drains: networks that operators have taken out of all pools.
///
/// The store only keeps them, and [dev.holdfast.protocol] changes them. Planners apply them through
/// ordinary health plans, so a drain by itself changes no answer.
package dev.holdfast.drain;
