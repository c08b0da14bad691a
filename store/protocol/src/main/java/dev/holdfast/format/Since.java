package dev.holdfast.format;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a stored record, a component of one, or a constant of an enum, that older formats lack.
///
/// This is the only statement that a field is new. [NewFields] derives from it which format a
/// command needs, and what a backup for an older release leaves out. A new component must have a
/// type that can be absent: a number, a flag, a text, a list or an optional value.
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Since {

  Feature value();

  /// Whether a command does its job without this component. While a cluster uses an older format,
  /// the leader then leaves the component out instead of refusing the command.
  boolean dispensable() default false;
}
