/**
 * The table of all meters.
 *
 * <p><b>Why</b> one table: each measurement names one of its rows, bindings register and record all
 * rows alike, and the documentation's table and the Grafana dashboard are tested against it.
 */
package io.github.jedisfailover.internal.base.meters;
