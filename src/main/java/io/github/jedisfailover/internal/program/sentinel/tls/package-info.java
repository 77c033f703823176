/**
 * TLS of a monitor that runs as a process: keys, certificates and names of ciphers in the forms
 * that Redis' options give them, made into what the JVM works with. {@link
 * io.github.jedisfailover.internal.program.sentinel.tls.ProcessTls} is the door.
 *
 * <p>Reads files at the start, and does no other I/O.
 */
package io.github.jedisfailover.internal.program.sentinel.tls;
