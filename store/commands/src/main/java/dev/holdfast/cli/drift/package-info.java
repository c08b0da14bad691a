/// `holdfast drift`: the names that are not as their planners want, and the planners themselves.
package dev.holdfast.cli.drift;
