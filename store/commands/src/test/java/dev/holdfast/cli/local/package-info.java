/// Tests how `up` and `down` treat directories, ports and processes, without starting a node.
package dev.holdfast.cli.local;
