/**
 * One client, put together: builds the parts in order, closes them in reverse, and takes changed
 * settings and planned changes of the master to the part that acts on them.
 *
 * <p><b>Why</b> apart from the root package: that is API, and what stands there is a promise. The
 * five types that the API holds on to are the door.
 */
package io.github.jedisfailover.internal.client;
