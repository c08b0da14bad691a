/// Tests this build against the real last release, which `.ci/last-release` builds from the git
/// history.
///
/// The requests come from the descriptors of the API, so new methods, fields and enum values are
/// sent without a change here. Invariant: members of both releases have the same state at the same
/// log index.
package dev.holdfast.upgrade;
