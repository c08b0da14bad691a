/// `holdfast source`: the newest plan files of each team, as the store has them.
package dev.holdfast.cli.source;
