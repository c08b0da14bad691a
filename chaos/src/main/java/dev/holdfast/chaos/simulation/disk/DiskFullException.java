package dev.holdfast.chaos.simulation.disk;

/// The disk has no space for a node's write.
public final class DiskFullException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  DiskFullException() {
    super("the disk is full");
  }
}
