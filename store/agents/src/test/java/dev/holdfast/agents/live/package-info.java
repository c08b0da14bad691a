/// The zones in which the tests of agents work, so that they can share a real node.
package dev.holdfast.agents.live;
