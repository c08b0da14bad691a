/// Helpers that the tests of several modules share. No main code uses them, and they are not part
/// of the distribution.
package dev.holdfast.testing;
