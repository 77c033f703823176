/** The state of each connection to the monitor's port: login, subscriptions and tracking. Pure. */
package io.github.jedisfailover.internal.monitor.listener.clients;
