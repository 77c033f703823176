/** Queries one remote monitor or Redis Sentinel, and subscribes to its events. */
package io.github.jedisfailover.internal.discovery.observer.voter;
