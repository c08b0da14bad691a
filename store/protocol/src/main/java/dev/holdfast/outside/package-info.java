/// External providers: DNS servers and services that enactors push plans to.
///
/// Enactors report which plans they are pushing to a target and what it holds, so that cleanup
/// keeps those plans and people can see them. Safety does not depend on it: a target has its own
/// fence. Invariant: the generation recorded for an endpoint of a target only grows.
package dev.holdfast.outside;
