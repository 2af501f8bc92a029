/** The admin client. {@code AdminClient} routes and retries the calls that the classes {@code …Calls} describe. */
@NullMarked
package dev.seedlog.client.admin;

import org.jspecify.annotations.NullMarked;
