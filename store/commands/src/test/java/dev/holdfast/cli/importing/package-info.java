/// Tests of [dev.holdfast.cli.importing] that need no cluster.
package dev.holdfast.cli.importing;
