/**
 * Changes configurations, client quotas and the levels of features.
 */
@NullMarked
package dev.seedlog.controller.config;

import org.jspecify.annotations.NullMarked;
