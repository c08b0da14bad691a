/// Commands that inject faults and check the guarantees. They start the cluster they test.
package dev.holdfast.verification.chaos;
