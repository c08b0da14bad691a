/// Tests this build against real releases, which `.ci/release-folder` builds from the git history.
///
/// The requests come from the descriptors of the API, so new methods, fields and enum values are
/// sent without a change here. Invariant: members of both releases have the same state at the same
/// log index.
package dev.holdfast.upgrade;
