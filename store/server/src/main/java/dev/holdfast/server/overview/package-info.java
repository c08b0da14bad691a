/// What needs an operator's attention, and previews of what the operator can do about it.
package dev.holdfast.server.overview;
