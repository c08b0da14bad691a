/// The values that operators have rolled back, and that no plan may bring.
///
/// `protocol.undo` adds them, and `protocol.write` enforces and ends them. No name wants a value
/// that is rejected there.
package dev.holdfast.rejection;
