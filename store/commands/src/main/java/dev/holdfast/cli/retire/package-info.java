/// Commands on the standing permissions to delete names. They delete nothing themselves.
package dev.holdfast.cli.retire;
