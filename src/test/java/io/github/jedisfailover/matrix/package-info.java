/**
 * Runs the same tests against each supported server and Jedis release. A {@link
 * io.github.jedisfailover.matrix.Row} is one server and one class path. {@link
 * io.github.jedisfailover.matrix.MatrixIT} creates the rows and prints their results.
 */
package io.github.jedisfailover.matrix;
