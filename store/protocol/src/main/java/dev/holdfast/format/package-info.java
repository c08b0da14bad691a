/// What each version of the stored data adds. [Feature] is the table from feature to format, and
/// [Since] marks the records and fields that a feature has brought. [Legacy] marks the classes that
/// only earlier releases need.
///
/// This package depends on no other. It is the only place that gives a feature its format.
package dev.holdfast.format;
