/** The interface to an object store, such as S3. Start reading at {@link dev.seedlog.env.store.ObjectStore}. */
@NullMarked
package dev.seedlog.env.store;

import org.jspecify.annotations.NullMarked;
