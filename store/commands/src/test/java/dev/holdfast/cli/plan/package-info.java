/// Tests of [dev.holdfast.cli.plan] that need no cluster.
package dev.holdfast.cli.plan;
