/// The command `explain`. The node writes all its sentences, and this package only lays them out.
package dev.holdfast.cli.explain;
