package dev.holdfast.record;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// The number under which something is stored, for good: no number is ever given to anything else.
///
/// A record is stored by its components, which have the numbers 1, 2, 3 and so on where this does
/// not say otherwise; the alternatives of a sealed component take one number each. So a new
/// component stands last, and is one that old data may lack: a number, a text, a flag, a list, or
/// an [java.util.Optional]. Mark it with [dev.holdfast.format.Since].
@Retention(RetentionPolicy.RUNTIME)
public @interface Stored {

  int value();
}
