/**
 * An in-memory schema registry with Confluent's REST API, for tests and local development. Start with
 * {@link dev.seedlog.registry.SchemaRegistry}, which serves HTTP. {@code RegistryApi} maps requests to
 * {@code Subjects}, and each schema type implements {@code ParsedSchema}.
 */
@NullMarked
package dev.seedlog.registry;

import org.jspecify.annotations.NullMarked;
