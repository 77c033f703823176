/** Runs the same template calls on Lettuce and on this library, and compares their outcomes. */
package io.github.jedisfailover.integration.spring.equivalence;
