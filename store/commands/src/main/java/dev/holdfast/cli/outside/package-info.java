/// Commands on external providers: what the store knows of them, and the adoption and release of
/// their zones.
package dev.holdfast.cli.outside;
