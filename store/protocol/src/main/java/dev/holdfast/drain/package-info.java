/// Drains: networks that operators have taken out of all pools.
///
/// [dev.holdfast.protocol] begins and ends them. The start of a drain only ever removes addresses
/// from names that keep others. Planners do the rest through ordinary health plans.
package dev.holdfast.drain;
