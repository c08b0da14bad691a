/// `holdfast conditions`: whether names answer with healthy backends, and why not. The store
/// decides that, and this package only prints it.
package dev.holdfast.cli.condition;
