/** The server options of a {@code sentinel.conf}: their types, limits and parsing. Pure. */
package io.github.jedisfailover.internal.program.sentinel.conf.option;
