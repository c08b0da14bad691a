package dev.holdfast.dns.transfer;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;

/// The elements of all parts, one part at a time. The iterator of `Stream.flatMap` would compute a
/// whole part in advance.
final class Flattened<P, E> implements Iterator<E> {

  private final Iterator<P> parts;
  private final Function<P, Iterator<E>> elements;
  private Iterator<E> current = Collections.emptyIterator();

  Flattened(Iterator<P> parts, Function<P, Iterator<E>> elements) {
    this.parts = parts;
    this.elements = elements;
  }

  @Override
  public boolean hasNext() {
    while (!current.hasNext() && parts.hasNext()) {
      current = elements.apply(parts.next());
    }
    return current.hasNext();
  }

  @Override
  public E next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return current.next();
  }
}
