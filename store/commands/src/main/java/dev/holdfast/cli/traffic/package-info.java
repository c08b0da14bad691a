/// The command `holdfast traffic`, which shows the DNS queries of the last minutes. It changes
/// nothing.
package dev.holdfast.cli.traffic;
