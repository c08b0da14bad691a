package dev.holdfast.server.memory;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/// The heap of the C library, in which the compilers and the collector leave much freed memory.
final class NativeHeap {

  private NativeHeap() {}

  /// Returns the free pages to the operating system. Only glibc needs and offers this.
  @SuppressWarnings("restricted")
  static void trim() {
    Linker linker = Linker.nativeLinker();
    Optional<MemorySegment> trim = linker.defaultLookup().find("malloc_trim");
    if (trim.isEmpty()) {
      return;
    }
    try {
      int _ =
          (int)
              linker
                  .downcallHandle(trim.get(), FunctionDescriptor.of(JAVA_INT, JAVA_LONG))
                  .invokeExact(0L);
    } catch (Throwable failed) {
      throw new IllegalStateException("malloc_trim could not be called", failed);
    }
  }
}
