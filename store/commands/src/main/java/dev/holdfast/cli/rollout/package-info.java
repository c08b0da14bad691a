/// The `rollout` commands, which set the roll-out policy of a zone, and show and steer its
/// roll-outs.
package dev.holdfast.cli.rollout;
