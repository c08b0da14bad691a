/// What only earlier releases need of a node: it shows their audit entries, their reports of
/// backends, and the drains at their names. Skip this package on a first reading.
///
/// This package may use all others. They use it only in the places that `LegacyEntriesTest` lists.
/// Nothing here changes the store.
package dev.holdfast.server.legacy;
