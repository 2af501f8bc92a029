/** Logging to standard error with SLF4J, without a logging library that would slow down the start. */
package dev.seedlog.logging;
