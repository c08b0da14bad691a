/// The `rollout` commands, which set the rollout policy of a zone, and show and steer its rollouts.
package dev.holdfast.cli.rollout;
