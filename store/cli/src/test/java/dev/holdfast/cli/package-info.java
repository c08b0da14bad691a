/// Tests of commands that need more than `store/commands`: those that kill or pause the processes
/// of nodes, and those that include the commands which this module adds.
package dev.holdfast.cli;
