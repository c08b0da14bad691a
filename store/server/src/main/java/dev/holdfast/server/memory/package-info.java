/// Returns the memory that a load has left behind to the operating system.
///
/// [dev.holdfast.server.memory.MemoryRelease] decides when, `G1Heap` resizes the Java heap, and
/// `NativeHeap` trims the heap of the C library. Invariants: nothing here causes a full collection,
/// and a node whose heap does not grow is not collected a second time.
package dev.holdfast.server.memory;
