/** The interface to an object store, such as S3. Begin with {@link dev.seedlog.env.store.ObjectStore}. */
@NullMarked
package dev.seedlog.env.store;

import org.jspecify.annotations.NullMarked;
