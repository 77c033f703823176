/**
 * Assembles one client. This package builds the components in order and closes them in reverse
 * order. It passes setting changes and switchovers to the component that handles them.
 *
 * <p><b>Why</b> it is separate from the root package: the root package is public API and must stay
 * compatible. The API uses this package through its public types.
 */
package io.github.jedisfailover.internal.client;
