/** Handles changes to configurations, client quotas and feature levels. */
@NullMarked
package dev.seedlog.controller.config;

import org.jspecify.annotations.NullMarked;
