/**
 * The standalone monitor and the command line. Each has its own jar, and the library's jar contains
 * neither.
 */
package io.github.jedisfailover.internal.program;
