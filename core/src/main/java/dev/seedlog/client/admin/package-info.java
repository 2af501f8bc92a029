/**
 * The admin client. {@code AdminClient} routes and retries the calls that the classes {@code …Calls} describe.
 * {@code StopCheck} combines several of them to find what the stop of a node would cost.
 */
@NullMarked
package dev.seedlog.client.admin;

import org.jspecify.annotations.NullMarked;
