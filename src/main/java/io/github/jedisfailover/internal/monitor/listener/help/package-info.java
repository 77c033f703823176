/** The help texts and command documentation that the monitor's port serves. Pure. */
package io.github.jedisfailover.internal.monitor.listener.help;
