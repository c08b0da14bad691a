/// `holdfast zone follow` and `holdfast zone take-over`, which move a zone here from another
/// primary server while that server still accepts changes.
///
/// `ZoneFollower` decides when to copy the zone, by the timers of its SOA record and by the
/// messages that `NotifyListener` receives. [dev.holdfast.cli.importing.FollowedZone] imports each
/// copy.
///
/// Invariant: once a zone is taken over, a follower overwrites it only if it is started again with
/// `--replace`.
package dev.holdfast.cli.follow;
