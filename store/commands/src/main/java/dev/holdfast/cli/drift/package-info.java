/// `holdfast drift`: the names that are not in their desired state, and the planners themselves.
package dev.holdfast.cli.drift;
