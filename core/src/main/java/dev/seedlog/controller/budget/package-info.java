/**
 * The limits of the metadata, and of the rate at which clients change it. Begin with {@link
 * dev.seedlog.controller.budget.MetadataBudget}.
 */
@NullMarked
package dev.seedlog.controller.budget;

import org.jspecify.annotations.NullMarked;
