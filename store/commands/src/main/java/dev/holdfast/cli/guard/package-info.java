/// Commands on guards: setting them for a zone or one of its names, listing what is set where, and
/// showing what is in force at a name and where it comes from.
package dev.holdfast.cli.guard;
