/**
 * Connects Lettuce to the master that the client has admitted. This package is not public API, and
 * the module does not export it. It does not use its parent package.
 */
package io.github.jedisfailover.integration.spring.internal;
