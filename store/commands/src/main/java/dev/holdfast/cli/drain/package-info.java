/// Commands on drains: taking addresses out of all pools, following the progress, and putting them
/// back.
package dev.holdfast.cli.drain;
