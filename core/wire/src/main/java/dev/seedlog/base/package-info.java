/** Identifiers, byte ranges, invariants and limits. This package uses no other package of the project. */
package dev.seedlog.base;
