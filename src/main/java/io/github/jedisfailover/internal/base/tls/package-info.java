/**
 * Reads keys and certificates, and reloads them when their files change.
 *
 * <p>The JVM reads no PEM keys, and a library for that would be the largest dependency. This
 * package therefore parses the envelope, and leaves its content to the JVM.
 */
package io.github.jedisfailover.internal.base.tls;
