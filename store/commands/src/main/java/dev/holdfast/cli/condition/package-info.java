/// `holdfast conditions`: whether names answer with healthy backends, and why not.
package dev.holdfast.cli.condition;
