/**
 * Limits the size of the cluster metadata and the rate at which clients change it. Start with
 * {@link dev.seedlog.controller.budget.MetadataBudget}.
 */
@NullMarked
package dev.seedlog.controller.budget;

import org.jspecify.annotations.NullMarked;
