/// Mutation testing: compiles sources with a seeded bug and loads them beside the real classes, so
/// that a test can show that a check finds the bug.
package dev.holdfast.testing.mutation;
